"""Request smuggling: a node finds the end of a request where a proxy does, or refuses it without effect.

Each variant puts `outer`. Behind it stands another request, which puts `inner`. It must be what comes next on the
connection, or nothing: it may never be a part of the first, and no part of the first may be a request.
"""

from collections.abc import Callable
from typing import Any

import pytest

from tests.harness.clients.wire import Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode
from tests.server.http.protocol.framing_cases import CHUNKED, CHUNKS, CLOSING, FINE, NEXT, REFUSED, framed


def whole(wire: Wire, data: bytes) -> None:
    wire.send_all(data)


def byte_by_byte(wire: Wire, data: bytes) -> None:
    all(wire.send_all(data[at : at + 1]) for at in range(len(data)))


ways = pytest.mark.parametrize("send", [whole, byte_by_byte])


@pytest.fixture(autouse=True)
def nothing_is_there(loop_node: LoopNode) -> None:
    loop_node.post("/cache/invalidate", {"keys": ["outer", "inner"]})


def there(node: LoopNode) -> list[str]:
    keys = ("outer", "inner")
    entries = node.post("/cache/mget", {"keys": keys, "consistency": "strong"}).json["entries"]
    return [key for key, entry in zip(keys, entries, strict=True) if entry["found"]]


@ways
@pytest.mark.parametrize("data", FINE.values(), ids=FINE)
def test_a_request_ends_where_it_says(wire: Wire, data: bytes, send: Callable[..., Any]) -> None:
    send(wire, data + NEXT + get("/health"))
    assert [wire.answer().status for _ in range(3)] == [200, 200, 200]


@ways
@pytest.mark.parametrize("data", CLOSING.values(), ids=CLOSING)
def test_requests_after_the_last_one_of_a_connection_are_ignored(
    loop_node: LoopNode, wire: Wire, data: bytes, send: Callable[..., Any]
) -> None:
    send(wire, data + NEXT)
    status, headers, _ = wire.answer()
    assert (status, headers["connection"]) == (200, "close")
    assert wire.is_closed()
    assert there(loop_node) == ["outer"]


@ways
@pytest.mark.parametrize("data", REFUSED.values(), ids=REFUSED)
def test_ambiguous_framing_is_refused_without_effect(
    loop_node: LoopNode, wire: Wire, data: bytes, send: Callable[..., Any]
) -> None:
    send(wire, data + NEXT)
    status, headers, document = wire.answer()
    assert (status, headers["connection"]) == (405 if data.startswith(b"CONNECT") else 400, "close")
    assert document["status"] == status
    wire.close()
    assert there(loop_node) == []


def test_refusal_is_sent_after_the_pending_responses(loop_node: LoopNode, wire: Wire) -> None:
    wire.send(post("/lock/acquire", {"resource": "first", "owner": "a"}) + b"nonsense\r\n\r\n")
    assert wire.answer().document["granted"] is True
    assert wire.answer().document["code"] == "request_malformed"
    assert wire.is_closed()


def test_chunked_trailers_are_not_request_headers(loop_node: LoopNode) -> None:
    for _ in range(2):
        with connected(loop_node.port) as wire:
            wire.send(framed(CHUNKED, CHUNKS[:-2] + b"Idempotency-Key: once\r\n\r\n"))
            last = wire.answer().document["version"]
    assert last > 0
    assert loop_node.post("/cache/put", {"key": "outer", "value": 2}, Idempotency_Key="once").status == 200

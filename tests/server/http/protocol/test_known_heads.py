"""The second request with the same head is read in a shorter way, and means the same."""

import pytest

from tests.harness.clients.wire import HOST, Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode
from tests.server.http.protocol.framing_cases import CLOSING, FINE

LONG = {"key": "long", "value": "a" * 40_000}


@pytest.mark.parametrize("data", [*FINE.values(), *CLOSING.values()], ids=[*FINE, *CLOSING])
def test_repeated_request_head_gets_the_same_response(loop_node: LoopNode, data: bytes) -> None:
    answers = []
    for _ in range(3):
        with connected(loop_node.port) as wire:
            wire.send(data)
            answers.append(wire.answer())
    assert {(one.status, one.headers.get("connection")) for one in answers} == {
        (200, answers[0].headers.get("connection"))
    }


def test_a_known_head_may_come_before_its_body(loop_node: LoopNode, wire: Wire) -> None:
    request = post("/cache/put", {"key": "outer", "value": 1})
    wire.send(request)
    first = wire.answer().document["version"]
    body_at = request.index(b"{")
    for at in (body_at, body_at, -1, 5):
        wire.send(request[:at])
        loop_node.in_loop(lambda: None)  # what is sent now comes by itself
        wire.send(request[at:])
        assert wire.answer().document["version"] > first


def test_request_pipelined_after_a_cached_head_is_parsed(wire: Wire) -> None:
    request = post("/cache/put", {"key": "outer", "value": 1})
    for _ in range(2):
        wire.send(request)
        assert wire.answer().status == 200
    wire.send(request + get("/health") + request)
    assert ["version" in wire.answer().document for _ in range(3)] == [True, False, True]


def test_headers_count_each_time(loop_node: LoopNode, wire: Wire) -> None:
    loop_node.post("/cache/put", LONG)
    for _ in range(3):
        for coding in ("gzip", "none"):
            wire.send(post("/cache/get", {"key": "long"}, b"Accept-Encoding: " + coding.encode()))
            assert wire.answer().headers.get("content-encoding", "none") == coding
        wire.send(post("/cache/put", {"key": "long", "value": 1}, b"If-None-Match: *"))
        assert wire.answer().status == 412
        wire.send(post("/cache/put", {"key": "once", "value": 1}, b"Idempotency-Key: head"))
        assert wire.answer().document["version"] == loop_node.post("/cache/get", {"key": "once"}).json["version"]


def test_a_node_reads_a_plain_head_once(loop_node: LoopNode, wire: Wire, monkeypatch: pytest.MonkeyPatch) -> None:
    wire.send(post("/cache/get", {"key": "plain"}))
    wire.answer()
    read: list[bytes] = []
    known = next(iter(loop_node.connections())).heads.known
    monkeypatch.setattr(type(known), "keep", lambda _, head, *__: read.append(head))
    for path in ("/cache/get", "/cache/get", "/lock/renew"):
        wire.send(post(path, {"key": "plain"}))
        wire.answer()
    assert [head.split()[1] for head in read] == [b"/lock/renew"]
    assert HOST in read[0]


def test_a_read_of_another_name_means_the_same_as_if_its_head_were_parsed(loop_node: LoopNode) -> None:
    def answer(target: bytes, *headers: bytes) -> tuple[int, object]:
        with connected(loop_node.port) as wire:
            wire.send(get("TARGET", *headers).replace(b"TARGET", target))
            found = wire.answer()
        return found.status, found.document

    assert answer(b"/lock/first")[0] == 200
    targets = [b"/lock/a%cb" % byte for byte in range(128)] + [b"/lock/?history=x", b"/lock/a%2Fb", b"/locked/a"]
    for target in targets:
        assert answer(target) == answer(target, b"X-Unsteady: 1"), target


def test_a_node_reads_the_head_of_a_read_once_for_all_names(loop_node: LoopNode, wire: Wire) -> None:
    for name in ("one", "two"):
        wire.send(get(f"/lock/{name}", b"User-Agent: once"))
        assert wire.answer().document["resource"] == name
    known = next(iter(loop_node.connections())).heads.known
    assert [head.split()[1] for head in known.whole if b"Agent: once" in head] == [b"/lock/one"]

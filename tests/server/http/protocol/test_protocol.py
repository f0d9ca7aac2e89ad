"""A connection answers any number of requests, in order, for as long as its client is there."""

import json
import socket
from collections.abc import Callable
from threading import Event
from typing import Any

import pytest

from simpul_server import limits
from simpul_server.queue.delivery.consume import CONSUME, WITHDRAW
from simpul_server.queue.delivery.undeliver import UNDELIVER
from simpul_server.store.scripts.script_call import Script
from tests.harness.clients.wire import HOST, Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import DEADLINE_S, eventually, wait_until

PUT = post("/cache/put", {"key": "wire", "value": 1})


def test_a_connection_serves_any_number_of_requests(wire: Wire) -> None:
    for _ in range(50):
        wire.send(PUT)
        status, headers, document = wire.answer()
        assert (status, document["ok"]) == (200, True)
        assert {"date", "content-type", "content-length"} == set(headers)


def test_query_string_does_not_change_the_response_of_an_operation(wire: Wire) -> None:
    for body in (b'{"key":"wire","consistency":"strong"}', b"{"):
        answers = []
        for path in ("/cache/get", "/cache/get?x=1"):
            wire.send(post(path, body))
            status, headers, document = wire.answer()
            answers.append((status, {**headers, "date": ""}, document))
        assert answers[0] == answers[1]


def test_pipelined_requests_are_answered_in_order(wire: Wire) -> None:
    wire.send(b"".join(post("/cache/put", {"key": "pipe", "value": number}) for number in range(2_000)))
    versions = [wire.answer().document["version"] for _ in range(2_000)]
    assert versions == sorted(set(versions))
    wire.send(post("/cache/get", {"key": "pipe"}) + get("/health") + PUT)
    assert wire.answer().document["value"] == 1_999
    assert wire.answer().document["node"]
    assert wire.answer().document["version"]


def test_long_responses_keep_the_order_of_pipelined_requests(loop_node: LoopNode, wire: Wire) -> None:
    loop_node.post("/cache/put", {"key": "long", "value": "x" * 260_000})
    slow = post("/queue/consume", {"topic": "long", "wait_ms": 50})
    wire.send((post("/cache/mget", {"keys": ["long"] * 60}) + slow + PUT) * 3)
    answered = [next(iter(wire.answer().document)) for _ in range(9)]
    assert answered == ["entries", "message", "ok"] * 3


def test_a_slow_request_is_answered_before_those_pipelined_after_it(loop_node: LoopNode, wire: Wire) -> None:
    loop_node.post("/lock/acquire", {"resource": "slow", "owner": "holder", "ttl_ms": 300})
    wire.send(post("/lock/acquire", {"resource": "slow", "owner": "waiter", "timeout": 50}) + PUT + get("/health"))
    assert wire.answer().document["granted"] is True
    assert wire.answer().document["version"]
    assert wire.answer().document["node"]


def test_expect_100_continue_is_honoured(wire: Wire) -> None:
    head, _, body = PUT.partition(b"\r\n\r\n")
    wire.send(head + b"\r\nExpect: 100-continue\r\n\r\n")
    assert wire.line().startswith(b"HTTP/1.1 100")
    assert wire.line() == b"\r\n"
    wire.send(body)
    assert wire.answer().status == 200


def test_expect_100_continue_refuses_an_oversized_body_before_it_is_sent(wire: Wire) -> None:
    wire.send(b"POST /cache/put HTTP/1.1\r\n" + HOST + b"Expect: 100-continue\r\nContent-Length: 9999999\r\n\r\n")
    assert wire.answer().status == 413


def test_a_large_body_in_many_pieces_is_whole(wire: Wire) -> None:
    value = "x" * (limits.PAYLOAD_BYTES_MAX - 2)
    wire.send(post("/cache/put", {"key": "large", "value": value}))
    assert wire.answer().status == 200
    wire.send(post("/cache/get", {"key": "large"}))
    assert wire.answer().document["value"] == value


def test_a_body_has_a_limit(wire: Wire) -> None:
    wire.send(post("/cache/put", json.dumps({"key": "full", "value": 1}).encode().ljust(limits.BODY_BYTES_MAX)))
    assert wire.answer().status == 200
    wire.send_all(post("/cache/put", b" " * (limits.BODY_BYTES_MAX + 1)))
    status, headers, document = wire.answer()
    assert (status, headers["connection"], document["limit_bytes"]) == (413, "close", limits.BODY_BYTES_MAX)


def test_wrong_method_response_lists_the_allowed_methods(wire: Wire) -> None:
    for request, allowed in (
        (get("/atomic"), "POST"),
        (get("/cache/put").replace(b"GET", b"PUT"), "GET, HEAD, POST"),
        (post("/locks", {}), "GET, HEAD"),
    ):
        wire.send(request)
        status, headers, document = wire.answer()
        assert (status, headers["allow"], document["code"]) == (405, allowed, "method_not_allowed")


ACQUIRE = post("/lock/acquire?x=1", {"resource": "left", "owner": "ghost", "timeout": 60, "ttl_ms": 600_000})
behind = pytest.mark.parametrize("behind", [b"", PUT, PUT * 5_000], ids=["nothing", "a request", "a megabyte"])


def parked(node: LoopNode) -> int:
    return node.context.waiting.parked + node.context.waiting_consumers.parked


@behind
def test_a_client_that_leaves_is_granted_no_lock(loop_node: LoopNode, behind: bytes) -> None:
    token = loop_node.post("/lock/acquire", {"resource": "left", "owner": "holder"}).json["token"]
    with connected(loop_node.port) as client:
        client.send(ACQUIRE)
        wait_until(lambda: parked(loop_node), "it to wait")
        client.send_all(behind)
    wait_until(lambda: not parked(loop_node), "it to be withdrawn")
    loop_node.post("/lock/release", {"resource": "left", "owner": "holder", "token": token})
    assert loop_node.get("/lock/left").json["holders"] == []


@behind
def test_a_client_that_leaves_takes_no_message_along(
    loop_node: LoopNode, name: Callable[[], str], behind: bytes
) -> None:
    topic = name()
    with connected(loop_node.port) as client:
        client.send(post("/queue/consume", {"topic": topic, "wait_ms": 60_000}))
        wait_until(lambda: parked(loop_node), "it to wait")
        client.send_all(behind)
    wait_until(lambda: not parked(loop_node), "it to be withdrawn")
    loop_node.post("/queue/publish", {"topic": topic, "data": 1})
    assert loop_node.post("/queue/consume", {"topic": topic}).json["message"]["data"] == 1


@pytest.mark.parametrize("has_message", [False, True])
def test_a_client_that_leaves_during_a_call_of_its_wait_keeps_no_message_from_others(
    loop_node: LoopNode, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, has_message: bool
) -> None:
    """The call gives it a place in the wait queue, or a message that has just come."""
    topic, scripts = name(), loop_node.context.scripts
    call_script = scripts.call
    calls, has_left, is_undone = Event(), Event(), Event()

    async def hold_call(script: Script, *rest: Any, **arguments: Any) -> Any:
        if script is CONSUME and arguments["consumer_id"] != b"":
            calls.set()
            await eventually(has_left.is_set, "the client to leave")
        reply = await call_script(script, *rest, **arguments)
        if script is (UNDELIVER if has_message else WITHDRAW):
            is_undone.set()
        return reply

    monkeypatch.setattr(scripts, "call", hold_call)
    with connected(loop_node.port) as client:
        client.send(post("/queue/consume", {"topic": topic, "wait_ms": 60_000}))
        assert calls.wait(DEADLINE_S)
        if has_message:
            loop_node.post("/queue/publish", {"topic": topic, "data": 1})
    has_left.set()
    assert is_undone.wait(DEADLINE_S)
    loop_node.post("/queue/publish", {"topic": topic, "data": 2})
    taken = loop_node.post("/queue/consume", {"topic": topic}).json
    assert (taken["message"]["data"], taken["attempt"]) == (1 if has_message else 2, 1)


def test_request_does_not_wait_if_a_disconnect_could_go_unnoticed(loop_node: LoopNode, wire: Wire) -> None:
    wire.send_all(post("/queue/consume", {"topic": "silent", "wait_ms": 60_000}) + PUT * 50_000)
    assert wire.is_closed()
    wait_until(lambda: not parked(loop_node), "it to be withdrawn")


def test_clients_that_leave_at_any_point_leave_nothing_behind(loop_node: LoopNode) -> None:
    loop_node.post("/lock/acquire", {"resource": "left", "owner": "holder"})
    for cut in (3, 40, len(ACQUIRE) - 1, len(ACQUIRE)):
        with connected(loop_node.port) as client:
            client.send(ACQUIRE[:cut])
    wait_until(lambda: not parked(loop_node) and not loop_node.context.traffic.in_flight, "no request to be left")


def test_a_client_that_resets_its_connection_leaves_no_trace_in_the_log(
    loop_node: LoopNode, caplog: pytest.LogCaptureFixture
) -> None:
    for _ in range(20):
        with connected(loop_node.port) as client:
            client.raw.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, b"\1\0\0\0\0\0\0\0")
            client.send(PUT * 50 + get("/metrics") * 5)
    wait_until(lambda: not loop_node.context.traffic.in_flight, "no request to be left")
    records: Any = caplog.records
    assert [record.getMessage() for record in records if record.levelname == "ERROR"] == []

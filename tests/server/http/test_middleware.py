"""With SIMPUL_MIDDLEWARE every request passes through Starlette, and the guarantees of the fast path still hold."""

import asyncio
import socket
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from starlette.routing import Route

from simpul_server import limits
from simpul_server.access.credential import Credential
from simpul_server.catalog import OPERATIONS, READS
from simpul_server.http.middleware import load_middleware
from simpul_server.settings.config import ConfigError
from simpul_server.store.scripts.single_server import SingleServerCheck
from tests.harness.clients.event_stream import watching
from tests.harness.clients.wire import Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import DEADLINE_S, PATIENT, ROOT, cluster, redis_server, wait_until
from tests.server.http.protocol import fuzz
from tests.server.http.sample_middleware import SETTING, gates, seen, timeouts


@pytest.fixture(scope="module")
def loop_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LoopNode]:
    with shared_loop_node(tmp_path_factory.mktemp("middleware"), SIMPUL_MIDDLEWARE=SETTING) as running:
        yield running


@pytest.fixture(autouse=True)
def no_logged_error(caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    seen.clear()
    yield
    assert not [record.getMessage() for record in caplog.get_records("call") if record.levelname == "ERROR"]


class Grant(NamedTuple):
    """A free lock or a ready message."""

    node: LoopNode
    path: str
    body: dict[str, Any]

    def request(self, action: str) -> bytes:
        return post(self.path, self.body, f"X-Test: {action}".encode())

    def is_taken(self) -> bool:
        if "topic" in self.body:
            return bool(self.node.get(f"/queue/{self.body['topic']}").json["inflight"])
        return bool(self.node.get(f"/lock/{self.body['resource']}").json["holders"])


@pytest.fixture(params=["lock", "message"])
def grant(request: pytest.FixtureRequest, loop_node: LoopNode, topic: str) -> Grant:
    if request.param == "lock":
        return Grant(loop_node, "/lock/acquire", {"resource": topic, "owner": "a", "ttl_ms": 600_000, "timeout": 0})
    loop_node.ok("/queue/publish", topic=topic, data=1)
    return Grant(loop_node, "/queue/consume", {"topic": topic, "visibility_ms": 600_000})


def wait_for_requests_to_end(node: LoopNode) -> None:
    wait_until(lambda: not node.server.server_state.tasks and not node.context.traffic.in_flight, "requests to end")


def test_app_routes_list_every_operation_and_read(loop_node: LoopNode) -> None:
    app: Any = loop_node.server.config.app
    routes: list[Route] = app.routes
    listed = {(method, route.path_format) for route in routes for method in route.methods or ()}
    assert listed >= {("POST", operation.path) for operation in OPERATIONS} | {("GET", read.path) for read in READS}


def test_pipelined_requests_of_every_kind_pass_through_middleware(wire: Wire) -> None:
    value = {"key": "a/b/", "value": 1}
    cases = [
        (post("/cache/put", value), 200, "/cache/put"),
        (post("/cache/put/", value), 200, "/cache/put"),
        (get("/cache/a%2Fb/"), 200, "/cache/{key:path}"),
        (get("/lock/acquire"), 200, "/lock/{resource:path}"),
        (get("/health"), 200, "/health"),
        (get("/"), 200, "/"),
        (post("/cache/put", b"{"), 400, "/cache/put"),
        (post("/queue/purge?topic=mails", {"state": "dead"}), 422, "/queue/purge"),
        (post("/cache%2Fput", value), 404, "none"),
        (post("/cluster/settings/", {}), 404, "none"),
        (get("/lock"), 404, "none"),
        (get("/atomic"), 405, "none"),
    ]
    wire.send(b"".join(request for request, _, _ in cases))
    for request, status, route in cases:
        reply = wire.answer()
        assert (reply.status, reply.headers["x-route"]) == (status, route), request


@pytest.mark.parametrize(
    ("target", "headers", "code"),
    [
        (b"/cache/put", b"Host: other.example", "host_unknown"),
        (b"http://other.example/cache/put", b"Host: localhost", "host_unknown"),
        (b"/cache/put", b"Host: localhost\r\nOrigin: https://other.example", "origin_foreign"),
        (b"http://localhost/cache/put", b"Host: localhost\r\nSec-Fetch-Site: cross-site", "origin_foreign"),
    ],
)
def test_foreign_host_or_origin_is_refused_behind_middleware(
    loop_node: LoopNode, wire: Wire, target: bytes, headers: bytes, code: str
) -> None:
    body = b'{"key":"foreign","value":1}'
    wire.send(b"POST %b HTTP/1.1\r\n%b\r\nContent-Length: %d\r\n\r\n%b" % (target, headers, len(body), body))
    reply = wire.answer()
    assert (reply.document["code"], seen) == (code, [("/cache/put", reply.status)])
    assert wire.is_closed()
    assert loop_node.get("/cache/foreign").status == 404


@pytest.mark.slow
def test_api_key_is_checked_as_middleware_leaves_it(tmp_path: Path) -> None:
    secret = "the-secret-of-this-cluster"
    key, value = f"Bearer {Credential.root(secret)}".encode(), {"key": "a", "value": 1}
    env = {"SIMPUL_MIDDLEWARE": SETTING, "SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": secret}
    with shared_loop_node(tmp_path, **env) as node, node.connected() as wire:
        for headers, status in (
            ([b"X-Test: " + key], 200),
            ([b"X-Test: " + key, b"Authorization: Bearer token-of-a-user"], 200),
            ([b"Authorization: " + key], 200),
            ([], 401),
            ([b"X-Test: Bearer unknown", b"Authorization: " + key], 401),
        ):
            wire.send(post("/cache/put", value, *headers))
            assert wire.answer().status == status, headers


def test_event_stream_passes_through_middleware_and_ends_at_a_disconnect(loop_node: LoopNode, lock: str) -> None:
    with watching(loop_node.url, lock=lock) as stream:
        loop_node.ok("/lock/acquire", resource=lock, owner="alice")
        stream.until(lambda event: "alice" in str(event.data))
    assert ("/events", 200) in seen
    wait_for_requests_to_end(loop_node)
    with loop_node.connected() as wire:
        wire.send(get(f"/events?lock={lock}"))
        assert wire.answer().headers["x-route"] == "/events", "the header of the first stream is not repeated"


@pytest.mark.parametrize("action", ["hold-request", "hold-response"])
def test_disconnect_while_middleware_runs_rolls_the_grant_back(grant: Grant, wire: Wire, action: str) -> None:
    wire.send(grant.request(action))
    gate = gates.get(timeout=DEADLINE_S)
    assert grant.is_taken() == (action == "hold-response")
    grant.node.in_loop(lambda: (wire.leave(), gate.set()))
    assert wire.rest() == b""
    wait_for_requests_to_end(grant.node)
    wait_until(lambda: not grant.is_taken(), "the rollback")


def test_client_that_disconnects_after_reading_its_grant_keeps_it(grant: Grant, wire: Wire) -> None:
    """BaseHTTPMiddleware ends a response with an empty message, when the client may be gone already."""
    wire.send(grant.request("hold-end"))
    assert wire.answer().status == 200
    wire.leave()
    assert wire.is_closed()
    grant.node.in_loop(gates.get(timeout=DEADLINE_S).set)
    wait_for_requests_to_end(grant.node)
    assert grant.is_taken()


def test_error_in_middleware_rolls_the_grant_back(grant: Grant, wire: Wire, caplog: pytest.LogCaptureFixture) -> None:
    wire.send(grant.request("raise"))
    assert wire.answer().document["code"] == "internal_error"
    wait_until(lambda: not grant.is_taken(), "the rollback")
    wait_for_requests_to_end(grant.node)
    assert "a bug in the middleware" in caplog.text
    caplog.clear()


@pytest.mark.parametrize("action", ["time-out", "cancel"])
def test_middleware_timeout_during_the_redis_call_rolls_the_grant_back(
    grant: Grant, wire: Wire, action: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    scripts, gate = grant.node.context.scripts, asyncio.Event()
    call = scripts.call

    async def hold_reply(script: Any, *rest: Any, **arguments: Any) -> Any:
        reply = await call(script, *rest, **arguments)
        if script.name.startswith(("lock.acquire", "queue.consume")):
            await gate.wait()
        return reply

    monkeypatch.setattr(scripts, "call", hold_reply)
    wire.send(grant.request(action))
    wait_until(grant.is_taken, "the grant")
    grant.node.in_loop(lambda: timeouts.get_nowait().reschedule(0))
    assert wire.answer().status == 504
    grant.node.in_loop(gate.set)
    wait_until(lambda: not grant.is_taken(), "the rollback")


@pytest.mark.parametrize("action", ["disconnect", "pipeline", "time-out", "cancel"])
def test_waiting_request_ends_when_its_response_cannot_be_sent(
    loop_node: LoopNode, wire: Wire, topic: str, action: str
) -> None:
    wire.send(post("/queue/consume", {"topic": topic, "wait_ms": 60_000}, f"X-Test: {action}".encode()))
    wait_until(lambda: loop_node.context.waiting_consumers.parked, "the request to wait")
    if action == "disconnect":
        wire.leave()
    elif action == "pipeline":
        wire.send_all(get("/health") * 5_000)
    else:
        loop_node.in_loop(lambda: timeouts.get_nowait().reschedule(0))
    wait_for_requests_to_end(loop_node)
    assert seen == ([("/queue/consume", 499)] if action in ("disconnect", "pipeline") else [])


def test_request_is_performed_if_its_client_does_not_wait(loop_node: LoopNode, wire: Wire, key: str) -> None:
    wire.send(post("/cache/put", {"key": key, "value": 1}, b"X-Test: hold-request"))
    gate = gates.get(timeout=DEADLINE_S)
    wire.leave()
    assert wire.is_closed()
    loop_node.in_loop(gate.set)
    wait_for_requests_to_end(loop_node)
    assert loop_node.get(f"/cache/{key}").json == 1


@pytest.mark.slow
def test_partly_sent_response_behind_middleware_requeues_its_messages(loop_node: LoopNode, topic: str) -> None:
    count = limits.BODY_BYTES_MAX // limits.PAYLOAD_BYTES_MAX
    for _ in range(count):
        loop_node.ok("/queue/publish", topic=topic, data="x" * (limits.PAYLOAD_BYTES_MAX - 2))
    with socket.socket() as client:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
        client.connect(("127.0.0.1", loop_node.port))
        client.sendall(post("/queue/consume", {"topic": topic, "max": count, "visibility_ms": 600_000}))
        wait_until(lambda: any(connection.flow.write_paused for connection in loop_node.connections()), "full buffers")
    wait_until(lambda: loop_node.get(f"/queue/{topic}").json["ready"] == count, "the rollback")


@pytest.mark.slow
def test_framing_and_quotas_behind_middleware_agree_with_uvicorn(loop_node: LoopNode) -> None:
    fuzz.check(loop_node, range(12))


def test_sentry_receives_operations_streams_and_errors_but_no_disconnects(tmp_path: Path) -> None:
    sent = tmp_path / "sentry"
    sent.touch()
    env = {"SIMPUL_MIDDLEWARE": "tests.server.http.sentry_middleware:MIDDLEWARE", "PYTHONPATH": str(ROOT), **PATIENT}
    with (
        redis_server(tmp_path / "redis") as redis,
        cluster(tmp_path, redis.url, 1, SENTRY_FILE=str(sent), **env) as (node,),
    ):
        with watching(node.url, lock="a") as stream:
            node.ok("/lock/acquire", resource="a", owner="alice", ttl_ms=600_000)
            stream.until(lambda event: "alice" in str(event.data))
        with connected(node.port) as wire:
            wire.send(post("/lock/acquire", {"resource": "a", "owner": "gone", "timeout": 60}))
            wait_until(lambda: node.get("/lock/a").json["waiter_count"], "the request to wait")
        node.ok("/lock/release", resource="a", owner="alice")
        wait_until(lambda: not node.get("/lock/a").json["holders"], "the lock to be free")
        routes = ('"/lock/release"', '"/lock/{resource:path}"', '"/events"')
        wait_until(lambda: all(route in sent.read_text() for route in routes), "a span for each route")
        assert '"exception"' not in sent.read_text()
        with connected(node.port) as wire:
            wire.send(get("/health", b"X-Test: raise"))
            assert wire.answer().status == 500
        wait_until(lambda: '"exception"' in sent.read_text(), "the error")


@pytest.mark.parametrize(
    ("reference", "message"),
    [
        ("json", "write module:name"),
        ("folder/file.py:MIDDLEWARE", "write module:name"),
        ("no_such_module:MIDDLEWARE", "No module named 'no_such_module'"),
        ("json:MIDDLEWARE", "no attribute 'MIDDLEWARE'"),
        ("in_working_folder:MIDDLEWARE", "ZeroDivisionError"),
        ("json:loads", "is not a list of"),
        ("sys:path", "is not a list of"),
    ],
)
def test_invalid_middleware_setting_is_explained(
    reference: str, message: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    (tmp_path / "in_working_folder.py").write_text("1 / 0")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    with pytest.raises(ConfigError, match=f"SIMPUL_MIDDLEWARE.*{message}"):
        load_middleware(reference)
    caplog.clear()


def test_ignored_query_gets_a_warning_behind_middleware(loop_node: LoopNode, topic: str) -> None:
    assert "max" in loop_node.ok("/queue/consume?max=2", topic=topic, wait_ms=1)["warning"]


def test_combined_puts_are_not_offered_because_middleware_may_read_each_put(loop_node: LoopNode, monkeypatch) -> None:
    monkeypatch.setattr(SingleServerCheck, "is_confirmed", lambda _: True)
    assert list(loop_node.post("/cache/put", {"key": "k", "value": 1}, Simpul_Combine="1").json) == ["ok", "version"]


def test_combined_puts_are_refused_because_middleware_may_check_the_key_of_each_put(loop_node: LoopNode) -> None:
    response = loop_node.post("/cache/put", {"puts": [{"key": "k", "value": 1}]}, Simpul_Combine="1")
    assert response.json.get("code") == "field_unknown"

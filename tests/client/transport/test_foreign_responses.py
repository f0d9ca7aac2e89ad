"""A response that is not from a node says nothing about a lock or a delivery, in every client."""

import json
import threading
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import msgspec
import pytest
from simpul import NoAnswer, SimpulError
from simpul.errors import BY_CODE
from simpul.transport.call import Call
from simpul.transport.nodes import Nodes
from simpul.transport.paths import UPKEEP
from simpul.transport.retry_policy import Exchange
from simpul.transport.verdict import is_success

from simpul_server.catalog import OPERATIONS
from tests.celery.workers import EXTENDS_EARLY, LONG_VISIBILITY, Project, url_of
from tests.client.transport.programs import command_of, started
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

PAGES = {
    "missing route": (404, b"404 page not found\n"),
    "rate limit": (429, b"Too Many Requests"),
    "maintenance as JSON": (200, b'{"message":"Down for maintenance"}'),
    "gateway with one of our codes": (404, b'{"code":"not_found","message":"no route"}'),
    "bad request": (400, b"<html><h1>400 Bad Request</h1></html>"),
    "platform with a numeric code": (502, b'{"status":"error","code":502,"message":"no response"}'),
    "authentication": (401, b'{"message":"Unauthorized"}'),
    "firewall": (403, b"error code: 1020"),
    "idle timeout": (408, b""),
    "no upstream": (503, b"no healthy upstream"),
    "upstream timeout": (504, b'{"message":"Endpoint request timed out"}'),
    "maintenance page": (200, b"<html>Back soon \xe9</html>"),
    "login redirect": (302, b""),
}
JOBS = len(PAGES)


def error_for(call: Call, status: int, body: bytes, *, has_responded: bool) -> SimpulError:
    nodes = Nodes(["http://proxy"])
    nodes.has_responded = has_responded
    exchange = Exchange(nodes, call, 0)
    exchange.begin()
    with pytest.raises(SimpulError) as raised:
        exchange.on_response(status, None, body)
    return raised.value


def test_example_responses_count_as_successes_in_any_order_of_fields() -> None:
    for operation in OPERATIONS:
        for example in operation.examples:
            fields = json.loads(msgspec.json.encode(example.response))
            for first in fields:
                assert is_success(Call(operation.path, b"{}"), 200, json.dumps({first: 0} | fields, indent=1).encode())


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/lock/acquire", b'{"token":1,"ttl_ms":1000}'),
        ("/lock/renew", b'{"token":1,"ttl_ms":1000}'),
        ("/lock/release", b"{}"),
        ("/queue/ack", b'{"status":"ok"}'),
        ("/queue/nack", b'{"success":true,"message":"requeued"}'),
        ("/queue/consume", b"{}"),
        ("/queue/consume", b'{ "message" : null }'),
        ("/queue/find", b'{"error":"ValueError","id":"1","state":"dead"}'),
        ("/cache/get", b'{"status":"hit","found":true,"value":1}'),
    ],
)
def test_success_of_a_mock_or_a_reencoding_gateway_counts(path: str, body: bytes) -> None:
    assert is_success(Call(path, b"{}"), 200, body)


@pytest.mark.parametrize(
    ("path", "status", "code"),
    [("/lock/renew", 409, "lock_lost"), ("/cache/get", 404, "key_absent"), ("/queue/publish", 429, "topic_full")],
)
def test_refusal_of_a_mock_needs_no_retry_field(path: str, status: int, code: str) -> None:
    error = error_for(Call(path, b"{}"), status, msgspec.json.encode({"code": code}), has_responded=True)
    assert (type(error), error.retry) == (BY_CODE[code], "no")


@pytest.mark.parametrize(("body", "code"), [(b"<html>", ""), (b'{"code":"expired","message":"Log in"}', "expired")])
@pytest.mark.parametrize("status", [400, 401, 403])
def test_repeated_denial_by_a_proxy_is_final_unless_a_lease_is_at_stake(status: int, body: bytes, code: str) -> None:
    def deny_twice(call: Call) -> None:
        nodes = Nodes(["http://proxy"])
        nodes.on_response()
        exchange = Exchange(nodes, call, DEADLINE_S)
        for _ in range(2):
            exchange.begin()
            assert exchange.on_response(status, None, body) is None

    for path in (*UPKEEP, "/queue/consume", "/atomic"):
        deny_twice(Call(path, b'{"op":"queue.ack"}'))
    with pytest.raises(SimpulError) as raised:
        deny_twice(Call("/cache/put", b"{}"))
    assert (type(raised.value), raised.value.retry, raised.value.code) == (SimpulError, "no", code)


def test_unknown_json_keeps_or_ends_no_lease() -> None:
    assert not any(is_success(Call(path, b"{}"), 200, b'{"title":"Back soon","ok":false}') for path in UPKEEP)


def test_topic_may_have_the_name_of_an_operation() -> None:
    assert is_success(Call("/queue/publish", b""), 200, b'{"topic":"publish"}')


def test_foreign_response_is_an_unknown_outcome() -> None:
    for path in {*UPKEEP, "/lock/acquire", "/queue/consume", "/queue/publish", "/cache/get"}:
        for status, body in (*PAGES.values(), (413, b"")):
            error = error_for(Call(path, b"{}"), status, body, has_responded=path not in UPKEEP)
            assert (type(error), error.retry, error.status) == (NoAnswer, "same-id", status)


@pytest.mark.parametrize(
    ("call", "status", "has_responded", "advice"),
    [
        (Call("/lock/acquire", b"{}"), 404, False, "Check what is listening"),
        (Call("/queue/settings", b"{}"), 404, True, "must pass on /queue/settings"),
        (Call("/queue/ack", bytes(2000)), 413, True, "client_max_body_size"),
    ],
)
def test_configuration_mistake_is_final(call: Call, status: int, has_responded: bool, advice: str) -> None:
    error = error_for(call, status, b"<html>", has_responded=has_responded)
    assert (error.retry, advice in error.action) == ("no", True)


class Gateway(ScriptedServer):
    """Replaces the first response to each request, until it has sent each page for that path. The client's first call
    passes. With a 5xx, the node has executed the request."""

    def __init__(self, node: NodeProcess) -> None:
        super().__init__(self._respond)
        self.node = node
        self.pages = [*PAGES.values()]
        self.replaced = defaultdict[str, set[object]](set)
        self.passed = Counter[str]()
        self._counting = threading.Lock()

    def _respond(self, request: Request) -> bytes:
        with self._counting:
            replaced, page = self.replaced[request.path], None
            identity = request.body and request.fields.get("request_id", request.body)
            is_due = identity not in replaced and len(replaced) < len(self.pages)
            if is_due and self.passed and request.path != "/queue/settings":
                page = self.pages[len(replaced)]
                replaced.add(identity)
        if page is None:
            page = self._forward(request)
            with self._counting:
                self.passed[request.path] += 1
        elif page[0] >= 500:
            self._forward(request)
        return response(page[1], *["Location: /livez"] * (page[0] == 302), status=f"{page[0]} Status")

    def _forward(self, request: Request) -> tuple[int, bytes]:
        with closing(HTTPConnection("127.0.0.1", self.node.port)) as connection:
            connection.request(request.method, request.path, request.body or None)
            reply = connection.getresponse()
            return reply.status, reply.read()


@pytest.fixture
def gateway(nodes: list[NodeProcess]) -> Iterator[Gateway]:
    with Gateway(nodes[0]) as running:
        yield running


@pytest.mark.slow
@pytest.mark.parametrize("client", ["blocking", "async", "typescript"])
def test_jobs_and_locks_survive_foreign_responses(
    gateway: Gateway, tmp_path: Path, name: Callable[[], str], client: str
) -> None:
    topic = name()
    with started(command_of(client, "work", topic, str(JOBS)), tmp_path, gateway.url) as worker:
        worker.wait_until(lambda: worker.output.count("held\n") == JOBS, "all jobs to hold their locks")
        worker.wait_until(lambda: min(gateway.passed["/lock/renew"], gateway.passed["/queue/extend"]) >= JOBS, "upkeep")
        (tmp_path / "gate").touch()
        for job in (f"{topic}-{number}" for number in range(JOBS)):
            found = gateway.node.ok("/queue/find", topic=topic, id=job, wait_ms=50_000)
            assert (found["state"], found["attempts"]) == ("done", 2)
            assert not gateway.node.get(f"/lock/{job}").json["holders"]
        assert (worker.process.poll(), worker.output.splitlines().count("held")) == (None, JOBS)
        assert worker.stop() == 0
    assert all(gateway.replaced[path] for path in {*UPKEEP} - {"/lock/downgrade", "/queue/bury", "/queue/undeliver"})


@pytest.mark.slow
def test_celery_survives_foreign_responses(gateway: Gateway, tmp_path: Path) -> None:
    project = Project(tmp_path, url_of([gateway]), **LONG_VISIBILITY)
    gateway.pages = []  # until both programs have made their first calls
    with project.app, project.worker("-P", "threads", "-c", str(JOBS), "--without-mingle", **EXTENDS_EARLY) as worker:
        assert project.task("add", 1, 2).delay().get(DEADLINE_S) == 3
        gateway.pages = [*PAGES.values()]
        results = [project.task("gated", number, str(tmp_path / "gate")).delay() for number in range(JOBS)]
        wait_until(lambda: gateway.passed["/queue/extend"] >= JOBS, "extensions")
        (tmp_path / "gate").touch()
        assert [result.get(DEADLINE_S) for result in results] == [*range(JOBS)]
        wait_until(lambda: not gateway.node.get(f"/queue/{project.prefix}celery").json["inflight"], "the acks")
        assert (worker.poll(), [*project.runs().values()]) == (None, [1] * JOBS)


@pytest.mark.slow
def test_lock_command_survives_foreign_responses(
    gateway: Gateway, tmp_path: Path, name: Callable[[], str], client_clock
) -> None:
    gateway.pages, lock = [PAGES["gateway with one of our codes"]], name()
    command = [*client_clock.program, "lock", lock, "--ttl", str(LEASE_S), "--"]
    script = "echo held; until [ -e gate ]; do sleep 0.1; done"
    with started([*command, "sh", "-c", script], tmp_path, gateway.url) as program:
        program.wait_until(lambda: "held" in program.output, "the command to start")
        client_clock.advance(LEASE_S / 3)
        program.wait_until(lambda: gateway.passed["/lock/renew"], "a renewal")
        (tmp_path / "gate").touch()
        assert program.process.wait(DEADLINE_S) == 0
    assert gateway.replaced["/lock/release"]
    assert not gateway.node.get(f"/lock/{lock}").json["holders"]


@pytest.mark.slow
@pytest.mark.parametrize("client", ["blocking", "async", "typescript"])
def test_check_of_a_queued_wait_aborts_nothing(
    gateway: Gateway, tmp_path: Path, name: Callable[[], str], client: str
) -> None:
    """The first check gets a foreign response, and the second finds the request in the queue."""
    gateway.passed["/livez"], gateway.pages, lock = 1, [PAGES["maintenance as JSON"]], name()
    gateway.node.ok("/lock/acquire", resource=lock, owner="other", ttl_ms=600_000)
    forward = gateway._forward

    def check_only_when_queued(request: Request) -> tuple[int, bytes]:
        if request.path == f"/lock/{lock}" and not gateway.passed[request.path]:
            wait_until(lambda: gateway.node.get(request.path).json["waiters"], "the request to wait")
        return forward(request)

    gateway._forward = check_only_when_queued
    with started(command_of(client, "lock", lock), tmp_path, gateway.url) as program:
        program.wait_until(lambda: gateway.passed[f"/lock/{lock}"], "two checks")
        gateway.node.ok("/lock/release", resource=lock, owner="other")
        assert program.process.wait(DEADLINE_S) == 0
    assert [request.path for request in gateway.requests].count("/lock/acquire") == 2  # the first got a page

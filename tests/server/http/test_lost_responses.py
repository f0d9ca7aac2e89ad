"""Messages are requeued and locks released at once if the client disconnects before the response."""

import json
import socket
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

import pytest

from simpul_server import limits
from tests.harness.nodes.releases import node_command
from tests.harness.support import PATIENT, ROOT, NodeProcess, RedisServer, cluster, redis_server, running, wait_until


class Stage(NamedTuple):
    redis: RedisServer
    node: NodeProcess

    def publish(self, topic: str, count: int) -> None:
        self.node.ok("/queue/publish", topic=topic, messages=[{"data": number} for number in range(count)])

    def connect(self, path: str, **body: Any) -> socket.socket:
        """A client that has sent its request."""
        content = json.dumps(body).encode()
        client = socket.socket()
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
        client.settimeout(60)
        client.connect(("127.0.0.1", self.node.port))
        head = f"POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(content)}\r\n\r\n"
        client.sendall(head.encode() + content)
        return client

    def has_in_flight(self, count: int) -> bool:
        return b"simpul_requests_in_flight %.1f" % count in self.node.get("/metrics").body

    def wait_for_waiter(self, lock: str) -> None:
        wait_until(lambda: self.node.get(f"/lock/{lock}").json["waiter_count"], "somebody to wait")

    def expect_untouched(self, topic: str, count: int) -> None:
        """All of the messages are there in their order, and nobody has had any."""
        wait_until(lambda: self.node.get(f"/queue/{topic}").json["ready"] == count, f"{count} messages to be ready")
        found = self.node.ok("/queue/consume", topic=topic, max=1_000)["messages"]
        assert [(one["message"]["data"], one["attempt"]) for one in found] == [(number, 1) for number in range(count)]


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    folder = tmp_path_factory.mktemp("lost-responses")
    with redis_server(folder / "redis") as server, cluster(folder, server.url, nodes=1) as nodes:
        yield Stage(server, nodes[0])


@pytest.fixture(scope="module")
def stage_without_time_bound(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    """After a pause, Redis runs lock calls in their order. Otherwise it refuses them as late, and they are resent."""
    folder = tmp_path_factory.mktemp("no-time-bound")
    with redis_server(folder / "redis") as server:
        node = NodeProcess(folder, server.url, SIMPUL_MOVABLE_TIME="1", **PATIENT)
        node.command = node_command(ROOT)  # a forked node would not read that variable
        with running([node]):
            yield Stage(server, node)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("way", "path", "more"),
    [
        ("one", "/queue/consume", {}),
        ("batch", "/queue/consume", {"max": 3}),
        ("identified", "/queue/consume", {"max": 3, "request_id": "again"}),
        ("long-way", "/queue/consume?x=1", {"max": 2}),
        ("next", "/queue/ack", {"then": "consume", "max": 2}),
        ("next-identified", "/queue/ack", {"then": "consume", "max": 2, "request_id": "next"}),
    ],
)
def test_disconnect_during_a_consume_requeues_the_messages(
    stage: Stage, way: str, path: str, more: dict[str, Any]
) -> None:
    if "then" in more:
        stage.node.ok("/queue/publish", topic=way, data="first")
        more = {**more, "receipt": stage.node.ok("/queue/consume", topic=way)["receipt"]}
    stage.publish(way, 4)
    stage.redis.pause()
    client = stage.connect(path, topic=way, **more)
    wait_until(lambda: stage.has_in_flight(1), "the request to be in flight")
    client.close()
    stage.redis.resume()
    wait_until(lambda: stage.has_in_flight(0), "the request to end")
    stage.expect_untouched(way, 4)


def test_partly_sent_response_requeues_its_messages(stage: Stage) -> None:
    """More than the buffers between the two hold, to a client that reads nothing of it."""
    count = limits.BODY_BYTES_MAX // limits.PAYLOAD_BYTES_MAX
    for _ in range(count):
        stage.node.ok("/queue/publish", topic="cut", data="x" * (limits.PAYLOAD_BYTES_MAX - 2))
    client = stage.connect("/queue/consume", topic="cut", max=count)
    wait_until(lambda: stage.node.get("/queue/cut").json["inflight"] == count, "the messages to be delivered")
    client.close()
    wait_until(lambda: stage.node.get("/queue/cut").json["ready"] == count, "them to be ready again")


FORMS: dict[str, dict[str, Any]] = {
    "one": {"resource": "one"},
    "identified": {"resource": "identified", "request_id": "left"},
    "shared": {"resource": "shared", "mode": "shared"},
    "semaphore": {"resource": "semaphore", "mode": "semaphore", "limit": 1},
    "reentrant": {"resource": "reentrant", "reentrant": True},
    "several": {"resources": ["{several}1", "{several}2"]},
    "several-identified": {"resources": ["{several-identified}1", "{several-identified}2"], "request_id": "all-left"},
    "spread": {"resources": ["spread1", "spread2", "spread3"]},
}


def next_token(stage: Stage, name: str) -> int:
    token = stage.node.ok("/lock/acquire", resource=name, owner="probe", timeout=0)["token"]
    stage.node.ok("/lock/release", resource=name, owner="probe")
    return token


@contextmanager
def granted_and_revoked(stage: Stage, form: dict[str, Any]) -> Iterator[None]:
    """A lock would also be free if Redis had only refused a paused call as late. A gap in the tokens shows a grant."""
    names = form.get("resources") or [form["resource"]]
    before = next_token(stage, names[0])
    yield
    wait_until(lambda: not any(stage.node.get(f"/lock/{name}").json["holder_count"] for name in names), "free locks")
    assert next_token(stage, names[0]) > before + 1


@pytest.mark.slow
@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
@pytest.mark.parametrize("timeout", [0, 5])
def test_disconnect_during_an_acquire_releases_the_lock(stage: Stage, form: dict[str, Any], timeout: int) -> None:
    with granted_and_revoked(stage, form):
        stage.redis.pause()
        client = stage.connect("/lock/acquire", **form, owner="gone", ttl_ms=60_000, timeout=timeout)
        wait_until(lambda: stage.has_in_flight(1), "the request to be in flight")
        client.close()
        stage.redis.resume()
        wait_until(lambda: stage.has_in_flight(0), "the request to end")


@pytest.mark.parametrize("form", [FORMS["identified"], FORMS["several-identified"]], ids=["one", "several"])
def test_a_request_that_was_repeated_holds_no_lock_once_both_clients_are_gone(
    stage: Stage, form: dict[str, Any]
) -> None:
    request = {**form, "owner": "gone", "ttl_ms": 60_000, "timeout": 0, "request_id": "both"}
    with granted_and_revoked(stage, form):
        stage.redis.pause()
        clients = [stage.connect("/lock/acquire", **request) for _ in range(2)]
        wait_until(lambda: stage.has_in_flight(2), "both requests to be in flight")
        for client in clients:
            client.close()
        stage.redis.resume()
        wait_until(lambda: stage.has_in_flight(0), "the requests to end")


@pytest.mark.parametrize("form", [FORMS["identified"], FORMS["several-identified"]], ids=["one", "several"])
def test_disconnect_of_a_repeat_keeps_the_lock_of_the_completed_request(stage: Stage, form: dict[str, Any]) -> None:
    request = {**form, "owner": "here", "ttl_ms": 60_000, "timeout": 0, "request_id": "twice"}
    granted = stage.node.ok("/lock/acquire", **request)
    tokens = {name: granted[name] for name in ("token", "tokens") if name in granted}
    stage.redis.pause()
    client = stage.connect("/lock/acquire", **request)
    wait_until(lambda: stage.has_in_flight(1), "the repeat to be in flight")
    client.close()
    stage.redis.resume()
    wait_until(lambda: stage.has_in_flight(0), "the repeat to end")
    # Redis runs calls in order, so any release has happened by the time of this response.
    again = stage.node.ok("/lock/acquire", **request)
    assert {name: again[name] for name in tokens} == tokens
    names = {name: form[name] for name in ("resource", "resources") if name in form}
    stage.node.ok("/lock/release", **names, owner="here")


def test_reentrant_entry_is_released_when_its_response_is_lost(stage: Stage) -> None:
    request = {"resource": "entered", "owner": "here", "ttl_ms": 120_000, "timeout": 0, "reentrant": True}
    stage.node.ok("/lock/acquire", **request)
    stage.redis.pause()
    client = stage.connect("/lock/acquire", **request | {"ttl_ms": 600_000})
    wait_until(lambda: stage.has_in_flight(1), "the second entry to be in flight")
    client.close()
    stage.redis.resume()
    wait_until(lambda: stage.has_in_flight(0), "it to end")
    wait_until(lambda: stage.node.get("/lock/entered").json["holders"][0]["holds"] == 1, "one entry to be gone")
    (holder,) = stage.node.get("/lock/entered").json["holders"]
    assert holder["expires_in_ms"] > 2 * request["ttl_ms"], "the second entry was granted, and has lengthened the lease"


@pytest.mark.slow
@pytest.mark.parametrize("more", [{}, {"request_id": "second"}], ids=["plain", "identified"])
def test_an_owner_keeps_the_entries_that_a_release_counted(
    stage_without_time_bound: Stage, more: dict[str, str]
) -> None:
    """The release arrives after the second entry, whose response is lost, and before the node would revoke that
    entry."""
    stage = stage_without_time_bound
    lock = {"resource": f"counted{len(more)}", "owner": "here"}
    request = {**lock, "ttl_ms": 60_000, "timeout": 0, "reentrant": True}
    stage.node.ok("/lock/acquire", **request)
    stage.redis.pause()
    entering = stage.connect("/lock/acquire", **request, **more)
    wait_until(lambda: stage.has_in_flight(1), "the second entry to be in flight")
    releasing = stage.connect("/lock/release", **lock)
    wait_until(lambda: stage.has_in_flight(2), "the release to be in flight")
    entering.close()
    stage.redis.resume()
    assert b'"holds":1' in releasing.recv(1_000)
    releasing.close()
    wait_until(lambda: stage.has_in_flight(0), "both to end")
    assert stage.node.ok("/lock/release", **lock)["holds"] == 0


@pytest.mark.slow
@pytest.mark.parametrize("form", ["one", "semaphore", "several"])
def test_client_that_disconnects_at_the_handover_holds_the_lock_only_if_it_got_the_response(
    stage: Stage, form: str
) -> None:
    """The client half-closes, then reads what the node sent before it noticed."""
    for gap in range(30):
        names = [f"{{{form}-turn{gap}}}{number}" for number in range(2)]
        wanted = {"resources": names} if form == "several" else {**FORMS[form], "resource": names[0]}
        stage.node.ok("/lock/acquire", **{**wanted, "owner": "before", "ttl_ms": 60_000})
        client = stage.connect("/lock/acquire", **wanted, owner="leaving", ttl_ms=60_000, timeout=60)
        stage.wait_for_waiter(names[0])
        give = {"resources": names} if form == "several" else {"resource": names[0]}
        release = stage.connect("/lock/release", **give, owner="before")
        time.sleep(gap / 10_000)
        client.shutdown(socket.SHUT_WR)
        is_answered = client.makefile("rb").read().startswith(b"HTTP/1.1 200")
        client.close()
        release.recv(1)
        release.close()
        wait_until(lambda: stage.has_in_flight(0), "the requests to end")
        free = {**wanted, "owner": "next", "timeout": 0 if is_answered else 30}
        assert stage.node.post("/lock/acquire", free).status == (409 if is_answered else 200), gap

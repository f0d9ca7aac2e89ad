"""Locks over HTTP: what a client sees."""

import time
from contextlib import ExitStack
from typing import Any

import pytest

from simpul_server.limits import LOCK_RESOURCES_MAX, LOCK_WAITERS_SHOWN_MAX
from tests.harness.clients.wire import connected, post
from tests.harness.support import NewName, NodeProcess, wait_until
from tests.server.http.lock.lock_requests import acquire


def test_a_grant_names_resource_owner_mode_token_and_lease(node: NodeProcess, resource: str) -> None:
    granted = acquire(node, resource, "alice", ttl_ms=1234)
    token = granted.pop("token")
    assert isinstance(token, int)
    assert token > 2**36
    assert granted == {
        "granted": True,
        "resource": resource,
        "owner": "alice",
        "mode": "exclusive",
        "ttl_ms": 1234,
        "waited_ms": 0,
    }


def test_a_refusal_lists_the_holders(node: NodeProcess, resource: str) -> None:
    began_s = time.monotonic()
    token = acquire(node, resource, "alice")["token"]
    refused = acquire(node, resource, "bob")
    passed_ms = 1000 * (time.monotonic() - began_s)
    assert refused["granted"] is False
    assert refused["code"] == "lock_held"
    (holder,) = refused["holders"]
    assert holder["owner"] == "alice"
    assert holder["token"] == token
    assert 30_500 - passed_ms < holder["expires_in_ms"] <= 31_000, "it is free later than its holder counts on it"


def test_a_refusal_stays_short_when_the_holders_have_long_names_and_metadata(node: NodeProcess, resource: str) -> None:
    for number in range(30):
        acquire(node, resource, f"{number:0500}", mode="shared", metadata="m" * 1_000)
    refused = acquire(node, resource, "w")
    assert refused["holder_count"] == 30
    assert {(len(one["owner"]), len(one["metadata"])) for one in refused["holders"]} == {(500, 1_000)}
    assert 1 < len(refused["holders"]) < 16
    assert len(node.get(f"/lock/{resource}").json["holders"]) == 30


def test_only_the_owner_releases_and_only_with_its_token(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "alice")["token"]
    stranger = node.post("/lock/release", {"resource": resource, "owner": "bob"})
    assert (stranger.status, stranger.json["code"], stranger.json["released"]) == (409, "lock_not_held", False)
    stale = node.post("/lock/release", {"resource": resource, "owner": "alice", "token": token - 1})
    assert (stale.status, stale.json["code"]) == (409, "token_stale")
    right = node.post("/lock/release", {"resource": resource, "owner": "alice", "token": token})
    assert right.json == {"released": True}


def test_renew_lengthens_a_lease_and_shortens_none(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "alice", ttl_ms=20_000)["token"]
    renewal = {"resource": resource, "owner": "alice", "token": token}
    renewed = node.post("/lock/renew", {**renewal, "ttl_ms": 40_000})
    assert renewed.json == {"renewed": True, "ttl_ms": 40_000, "token": token}
    shorter = node.post("/lock/renew", {**renewal, "ttl_ms": 5_000})
    assert 30_000 < shorter.json["ttl_ms"] <= 40_000, "what is left"
    assert node.get(f"/lock/{resource}").json["holders"][0]["expires_in_ms"] > 30_000
    assert node.post("/lock/renew", renewal).json["ttl_ms"] == 40_000, "as long as the longest so far"


@pytest.mark.slow
@pytest.mark.parametrize("operation", ["acquire", "acquire several", "renew", "renew several", "upgrade", "downgrade"])
def test_a_repeat_promises_no_more_than_the_lease_that_runs(node: NodeProcess, name: NewName, operation: str) -> None:
    """The lease is valid until the time of sending + waited_ms + ttl_ms, whichever response the client received."""
    resource, ttl_ms = name(), 500
    body: dict[str, Any] = {"resource": resource, "owner": "alice", "ttl_ms": ttl_ms}
    if "several" in operation:
        body["resources"] = [body.pop("resource"), name()]
    kind = operation.removesuffix(" several")
    if kind != "acquire":
        mode = "shared" if kind == "upgrade" else "exclusive"
        held = node.post("/lock/acquire", {**body, "mode": mode}).json
        body.update({field: held[field] for field in ("token", "tokens") if field in held})
    if kind == "downgrade":
        del body["ttl_ms"]
    until, answer = 0.0, {"ttl_ms": 0}
    while "code" not in answer:
        sent_at = time.monotonic()
        answer = node.post(f"/lock/{kind}", {**body, "request_id": "once-" + resource}).json
        until = max(until, sent_at + (answer.get("waited_ms", 0) + answer.get("ttl_ms", 0)) / 1_000)
    assert acquire(node, resource, "bob", timeout=10)["granted"]
    assert time.monotonic() >= until


def test_a_lease_that_ended_is_lost_and_can_be_taken(node: NodeProcess, resource: str) -> None:
    first = acquire(node, resource, "alice", ttl_ms=50)
    second = wait_until(lambda: (got := acquire(node, resource, "bob")).get("granted") and got, "the lease to end")
    assert second["token"] > first["token"]
    lost = node.post("/lock/renew", {"resource": resource, "owner": "alice", "token": first["token"]})
    assert (lost.status, lost.json["code"], lost.json["renewed"]) == (409, "lock_lost", False)


def test_a_wait_ends_with_409_at_its_timeout(node: NodeProcess, resource: str) -> None:
    acquire(node, resource, "alice")
    started = time.monotonic()
    refused = acquire(node, resource, "bob", timeout=0.3)
    assert refused["code"] == "lock_held"
    assert time.monotonic() - started >= 0.25


def test_a_retried_acquire_gets_the_same_grant_until_it_is_released(node: NodeProcess, name: NewName) -> None:
    request = {"resource": name(), "owner": "alice", "request_id": name()}
    first = node.post("/lock/acquire", request).json
    assert node.post("/lock/acquire", request).json["token"] == first["token"]
    node.post("/lock/release", {"resource": request["resource"], "owner": "alice"})
    dead = node.post("/lock/acquire", request)
    assert (dead.status, dead.json["code"], dead.json["token"]) == (409, "lock_released", first["token"])


def test_a_hundred_waits_are_shown_when_each_request_waits_for_several_locks(node: NodeProcess, name: NewName) -> None:
    """Or the leader's answer would be longer than the other nodes read."""
    group = name()
    wanted = {"resources": [f"{{{group}}}{number}" for number in range(LOCK_RESOURCES_MAX)]}
    assert node.post("/lock/acquire", {**wanted, "owner": "holder"}).status == 200
    with ExitStack() as stack:
        for number in range(LOCK_WAITERS_SHOWN_MAX // LOCK_RESOURCES_MAX + 1):
            wire = stack.enter_context(connected(node.port))
            wire.send(post("/lock/acquire", {**wanted, "owner": f"waiter{number}", "timeout": 60}))
        wait_until(
            lambda: len(node.get("/locks/waits").json["waits"]) >= LOCK_WAITERS_SHOWN_MAX, "the last one to be reported"
        )
        shown = node.get("/locks/waits").json
        assert (len(shown["waits"]), shown["more"]) == (LOCK_WAITERS_SHOWN_MAX, True)


def test_the_state_of_a_free_lock_is_empty(node: NodeProcess, resource: str) -> None:
    nobody = {"holder_count": 0, "holders": [], "more": False, "waiter_count": 0, "waiters": []}
    expected: Any = {"resource": resource, "mode": None, **nobody}
    assert node.get(f"/lock/{resource}").json == expected


def test_a_name_in_the_path_is_percent_encoded_utf8_and_may_hold_slashes(node: NodeProcess) -> None:
    acquire(node, "böd/ega 1", "alice")
    assert node.get("/lock/b%C3%B6d%2Fega%201").json["holder_count"] == 1
    assert node.get("/lock/b%C3%B6d/ega%201").json["holder_count"] == 1
    assert node.get("/lock/%FF").json["code"] == "path_not_unicode"

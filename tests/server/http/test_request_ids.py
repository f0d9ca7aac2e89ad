"""A request id belongs to one request: a repeat gets the first answer, and another request is refused."""

from collections.abc import Callable
from typing import Any

import pytest
import redis

from simpul_server.catalog import OPERATIONS
from tests.harness.clients.wire import Wire, post
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import DEADLINE_S, NodeProcess

Bodies = tuple[dict[str, Any], dict[str, Any]]
_EXPORTED = {"id": "a", "state": "ready", "published_ms": 1, "data": 1}
ON_TOPICS: dict[str, Bodies] = {
    "batch": ({"messages": [{"data": 1}]}, {"messages": [{"data": 2}]}),
    "cancel": ({"id": "a"}, {"id": "b"}),
    "consume": ({"max": 1}, {"max": 2}),
    "import": ({"messages": [_EXPORTED]}, {"messages": []}),
    "kick": ({"max": 1}, {"max": 2}),
    "pause": ({"consume": False}, {"publish": False}),
    "publish": ({"data": 1}, {"data": 2}),
    "purge": ({"state": "dead"}, {"state": "ready"}),
    "redrive": ({"max": 1}, {"max": 2}),
    "rerun": ({"ids": ["a"], "step": "s"}, {"ids": ["a"], "step": "t"}),
    "run-schedule": ({"name": "s"}, {"name": "t"}),
    "schedule": ({"name": "s", "data": 1, "every_ms": 600_000}, {"name": "s", "data": 2, "every_ms": 600_000}),
    "settings": ({"max_length": 5}, {"max_length": 6}),
    "signal": ({"id": "a", "name": "s"}, {"id": "a", "name": "t"}),
    "subscribe": ({"subscription": "a"}, {"subscription": "b"}),
    "unschedule": ({"name": "s"}, {"name": "t"}),
    "unsubscribe": ({"subscription": "a"}, {"subscription": "b"}),
}
ON_DELIVERIES: dict[str, Bodies] = {
    "ack": ({}, {"receipt": None, "id": "another"}),
    "bury": ({"reason": "a"}, {"reason": "b"}),
    "extend": ({"visibility_ms": 60_000}, {"visibility_ms": 90_000}),
    "nack": ({"delay_ms": 60_000}, {"delay_ms": 90_000}),
    "suspend": ({"name": "s", "kind": "wait"}, {"name": "t", "kind": "wait"}),
}
ON_KEYS: dict[str, Bodies] = {
    "correct-rate-limit": (
        {"per_ms": 60_000, "admitted_ms": 0, "change": 1},
        {"per_ms": 60_000, "admitted_ms": 0, "change": 2},
    ),
    "expire": ({"ttl_ms": 60_000}, {}),
    "increment": ({"by": 1}, {"by": 2}),
    "invalidate": ({}, {"if_version": 1}),
    "put": ({"value": 1}, {"value": 2}),
    "rate-limit": ({"limit": 9, "per_ms": 60_000}, {"limit": 9, "per_ms": 60_000, "cost": 2}),
    "rate-limits": ({"limits": [{"limit": 9, "per_ms": 60_000}]}, {"limits": [{"limit": 8, "per_ms": 60_000}]}),
    "reset-rate-limit": ({"per_ms": 60_000}, {"per_ms": 90_000}),
    "touch": ({"ttl_ms": 60_000}, {"ttl_ms": 90_000}),
}
ON_LOCKS: dict[str, Bodies] = {
    "acquire": ({"owner": "b", "mode": "shared"}, {"owner": "c", "mode": "shared"}),
    "downgrade": ({}, {"owner": "b"}),
    "force-release": ({"reason": "a"}, {"reason": "b"}),
    "release": ({}, {"owner": "b"}),
    "renew": ({"ttl_ms": 60_000}, {"ttl_ms": 90_000}),
    "upgrade": ({}, {"owner": "b"}),
}
REQUESTS = {
    f"{noun}/{name}": (field, bodies)
    for noun, field, some in (
        ("/queue", "topic", ON_TOPICS | ON_DELIVERIES),
        ("/cache", "key", ON_KEYS),
        ("/lock", "resource", ON_LOCKS),
    )
    for name, bodies in some.items()
}
OF_ONE_ANSWER = ("ttl_ms", "waited_ms", "expires_in_ms")
"""The response to a repeat has the remaining time."""


def test_request_id_cases_cover_every_operation_on_a_name() -> None:
    with_id = {one.path for one in OPERATIONS if "request_id" in one.request.__struct_fields__}
    of_many_names = {"/cache/mput", "/queue/heartbeat"}
    assert {path for path in with_id if path.startswith(("/cache/", "/lock/", "/queue/"))} - of_many_names == {
        *REQUESTS
    }


def _prepared(node: NodeProcess, path: str, about: dict[str, Any]) -> dict[str, Any]:
    """What the operation needs is there; returns the fields that name it."""
    if path in ("/cache/expire", "/cache/touch"):
        node.post("/cache/put", {**about, "value": 1})
    if path in ("/queue/cancel", "/queue/signal"):
        node.post("/queue/publish", {**about, "id": "a", "data": 1})
    if path == "/queue/run-schedule":
        node.post("/queue/schedule", {**about, "name": "s", "data": 1, "every_ms": 600_000, "paused": True})
    if path == "/queue/unsubscribe":
        node.post("/queue/subscribe", {**about, "subscription": "a"})
    if path == "/queue/consume" or path.removeprefix("/queue/") in ON_DELIVERIES:
        node.post("/queue/publish", {**about, "data": 1})
    if path.removeprefix("/queue/") in ON_DELIVERIES:
        about["receipt"] = node.post("/queue/consume", about).json["receipt"]
    if path.startswith("/lock/") and path != "/lock/acquire":
        about["owner"] = "a"
        mode = "shared" if path == "/lock/upgrade" else "exclusive"
        about["token"] = node.post("/lock/acquire", {**about, "mode": mode}).json["token"]
    return about


@pytest.mark.parametrize("path", REQUESTS)
def test_an_id_cannot_be_used_for_another_request(node: NodeProcess, name: Callable[[], str], path: str) -> None:
    field, (first, other) = REQUESTS[path]
    about = _prepared(node, path, {field: name()}) | {"request_id": name()}

    def answer(body: dict[str, Any]) -> Any:
        response = node.post(path, {**about, **body})
        return response.status, {name: value for name, value in response.json.items() if name not in OF_ONE_ANSWER}

    assert answer(first) == answer(first)
    status, reused = answer(other)
    assert (status, reused["code"]) == (422, "request_id_reused")


def test_repeat_without_a_wait_reports_whether_the_lock_was_granted(node: NodeProcess, name: Callable[[], str]) -> None:
    """By the same request, which no longer waits."""
    lock, other = name(), name()
    for locks in ({"resource": lock}, {"resources": [lock, other]}):
        asked = {**locks, "owner": "a", "request_id": name()}
        granted = node.post("/lock/acquire", {**asked, "timeout": 60}).json
        again = node.post("/lock/acquire", {**asked, "timeout": 0}).json
        assert [again.get("token"), again.get("tokens")] == [granted.get("token"), granted.get("tokens")]
        assert node.post("/lock/release", {**locks, "owner": "a"}).status == 200


def test_header_shortens_the_life_of_an_outcome_except_for_locks(
    loop_node: LoopNode, wire: Wire, name: Callable[[], str]
) -> None:
    """The requests are pipelined, so that one which has no header would show a time that it has inherited."""
    put, acquire = ("/cache/put", {"key": name(), "value": 1}), ("/lock/acquire", {"resource": name(), "owner": "a"})
    cases = [(*put, b"90000", 90), (*put, None, 600), (*put, b"9999999999", 600), (*acquire, b"90000", 600)]
    ids = [name() for _ in cases]
    for request_id, (path, body, ttl_ms, _) in zip(ids, cases, strict=True):
        headers = [b"Simpul-Request-Id-Ttl-Ms: " + ttl_ms] if ttl_ms else []
        wire.send(post(path, body | {"request_id": request_id}, *headers))
    assert [wire.answer().status for _ in cases] == [200] * len(cases)
    with redis.Redis.from_url(loop_node.env["REDIS_URL"]) as client:
        for request_id, (*_, expected_s) in zip(ids, cases, strict=True):
            (key,) = client.keys(f"*:outcome:{request_id}")
            assert expected_s - DEADLINE_S < client.ttl(key) <= expected_s


@pytest.mark.parametrize("ttl_ms", ["", "1.5", "-1", "90 s", "9" * 17])
def test_non_numeric_header_is_refused(node: NodeProcess, key: str, ttl_ms: str) -> None:
    refusal = node.post("/cache/put", {"key": key, "value": 1}, Simpul_Request_Id_Ttl_Ms=ttl_ms).json
    assert (refusal["code"], refusal["field"]) == ("field_invalid", "Simpul-Request-Id-Ttl-Ms")


def test_request_id_is_ignored_where_a_repeat_is_harmless_and_refused_elsewhere(node: NodeProcess) -> None:
    refusing = set()
    for operation in OPERATIONS:
        if "request_id" in operation.request.__struct_fields__:
            continue
        example = {field: value for field, value in operation.examples[0].request.items() if field != "wait_ms"}
        response = node.post(operation.path, {**example, "request_id": "same"})
        if response.json.get("field") == "request_id":
            refusing.add(operation.path)
        else:
            assert response.status == node.post(operation.path, example).status != 422, operation.path
    assert refusing == {"/queue/delete", *(f"/cluster/{verb}-node" for verb in ("demote", "move", "promote", "remove"))}


def test_ignored_request_id_stores_no_outcome_and_may_differ_from_the_header(
    node: NodeProcess, name: Callable[[], str]
) -> None:
    read = {"key": name(), "consistency": "strong", "request_id": name()}
    for value in (1, 2):
        node.post("/cache/put", {"key": read["key"], "value": value})
        assert node.post("/cache/get", read, **{"Idempotency-Key": "another"}).json["value"] == value
    assert node.post("/cache/get", {**read, "request_id": 7}).json["field"] == "request_id"
    assert node.post("/cache/get", {**read, "colour": 7}).json["field"] == "colour"

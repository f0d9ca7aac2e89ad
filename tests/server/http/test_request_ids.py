"""A request id belongs to one request: a repeat gets the first answer, and another request is refused."""

from collections.abc import Callable, Iterator
from typing import Any

import pytest
import redis
from msgspec import inspect

from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from tests.harness.clients.wire import Wire, post
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.operation_examples import DATA_OPERATIONS, REMEDY, example_of, prepare
from tests.harness.support import DEADLINE_S, NodeProcess

OF_MANY_NAMES = ("/cache/mput", "/queue/heartbeat")
"""These requests span partitions, so they have no single stored outcome."""
WITH_OUTCOME = [
    operation
    for operation in DATA_OPERATIONS
    if "request_id" in operation.request.__struct_fields__ and operation.path not in OF_MANY_NAMES
]
MAY_DIFFER_IN_A_RETRY = ("request_id", "timeout", "wait_ms")
REMAINING_TIMES = ("ttl_ms", "waited_ms", "expires_in_ms")
"""Fields of a response that a repeat computes again."""


def changed(value: Any) -> Any:
    """Another JSON value of the same form. In a list or an object, the first member changes."""
    if isinstance(value, list):
        return [*map(changed, value[:1]), *value[1:]]
    if isinstance(value, dict):
        return value | {field: changed(value[field]) for field in list(value)[:1]}
    if isinstance(value, bool):
        return not value
    return f"{value}x" if isinstance(value, str) else (value or 0) + 1


def sample_values(kind: inspect.Type) -> Iterator[Any]:
    """Valid values of a field that is a number, a flag or a choice."""
    match kind:
        case inspect.Metadata():
            yield from sample_values(kind.type)
        case inspect.UnionType():
            for member in kind.types:
                yield from sample_values(member)
        case inspect.LiteralType():
            yield from kind.values
        case inspect.BoolType():
            yield from (True, False)
        case inspect.IntType():
            least = kind.ge or 0
            yield from (least + 1, least + 2)


def single_changes(operation: Operation, request: dict[str, Any]) -> Iterator[tuple[str, Any]]:
    """Another value for each field of the request, and for each number, flag or choice that it leaves out."""
    for field in inspect.type_info(operation.request).fields:
        name = field.encode_name
        candidates = list(sample_values(field.type))
        if name in request:
            candidates.append(changed(request[name]))
        others = [value for value in candidates if value != request.get(name, field.default)]
        if others and name not in MAY_DIFFER_IN_A_RETRY:
            yield name, others[0]


@pytest.mark.parametrize("operation", WITH_OUTCOME, ids=lambda operation: operation.path)
def test_an_id_cannot_be_used_for_another_request(
    loop_node: LoopNode, name: Callable[[], str], operation: Operation
) -> None:
    # Each partition keeps its own outcomes. The braces keep a changed name in the same partition.
    request = prepare(loop_node, operation.path, example_of(operation), suffix="{p}") | {"request_id": name()}

    def send(body: dict[str, Any]) -> dict[str, Any]:
        response = loop_node.post(operation.path, body)
        return {field: value for field, value in response.json.items() if field not in REMAINING_TIMES}

    first = send(request)
    assert "code" not in first, REMEDY
    remedy = "Pass the request to the call of the script, and use lib/idempotency there, as cache.increment does"
    assert send(request) == first, remedy
    codes = {field: send(request | {field: value}).get("code") for field, value in single_changes(operation, request)}
    if operation.path == "/lock/force-release":
        del codes["token"]  # a repeat is compared with the decision in the Raft log, which lacks this filter
    if operation.path == "/queue/batch":
        del codes["dry_run"]  # it stores nothing, and so reads no outcome
    # Some fields exclude or require others. A node refuses such a request before it looks for an outcome.
    well_formed = {field: code for field, code in codes.items() if code not in ("field_invalid", "field_missing")}
    assert set(well_formed.values()) == {"request_id_reused"}, f"{remedy}. The codes by changed field: {codes}"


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


def test_every_lock_operation_with_a_request_id_keeps_its_outcome_for_the_full_time() -> None:
    for operation in OPERATIONS:
        if operation.path.startswith(("/lock/", "/atomic")) and "request_id" in operation.request.__struct_fields__:
            assert operation.has_fixed_outcome_ttl, operation.path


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
    expected = {"/queue/delete", *(f"/cluster/{verb}-node" for verb in ("demote", "move", "promote", "remove"))}
    assert refusing == expected, "Give the request a field `request_id`, or declare `is_idempotent` in its @operation"


def test_ignored_request_id_stores_no_outcome_and_may_differ_from_the_header(
    node: NodeProcess, name: Callable[[], str]
) -> None:
    read = {"key": name(), "consistency": "strong", "request_id": name()}
    for value in (1, 2):
        node.post("/cache/put", {"key": read["key"], "value": value})
        assert node.post("/cache/get", read, **{"Idempotency-Key": "another"}).json["value"] == value
    assert node.post("/cache/get", {**read, "request_id": 7}).json["field"] == "request_id"
    assert node.post("/cache/get", {**read, "colour": 7}).json["field"] == "colour"

"""Every operation behaves as its memory class says, at every level.

An operation is called with the request of its first example, so a new one is tested without a line here.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import pytest

from simpul_server.api import memory_classes as classes
from simpul_server.api.memory_classes import MemoryClass
from simpul_server.api.operation import Operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.catalog import OPERATIONS
from simpul_server.limits import LEASE_MS_SHORT, SMALL_REQUEST_BYTES_MAX
from tests.harness.operation_examples import EXAMPLE_RECEIPT, HOUR_MS, example_of, prepare
from tests.harness.redis.memory_levels import ballasted_node, filled_to
from tests.harness.support import HttpNode, RedisServer, redis_server

pytestmark = pytest.mark.slow

LEVELS = (50, 82, 87, 92, 97, 110)
LARGE = "x" * SMALL_REQUEST_BYTES_MAX
NEARLY_FULL, OUT_OF_MEMORY = "store_nearly_full", "store_out_of_memory"
REFUSALS = {
    classes.NEW_WORK.name: (85, NEARLY_FULL),
    classes.LONG_LEASE.name: (95, "long_lease_refused"),
    classes.FOLLOW_UP.name: (95, NEARLY_FULL),
    classes.ADMINISTRATION.name: (100, OUT_OF_MEMORY),
}
"""From which percentage a class is refused, and how. The others always pass."""

ACK = {"op": "queue.ack", "topic": "t", "receipt": EXAMPLE_RECEIPT, "result": LARGE}
CHANGES: dict[str | tuple[str, str], dict[str, Any]] = {
    "/lock/acquire": {"ttl_ms": LEASE_MS_SHORT},
    ("/lock/acquire", "a lease of more than 60 s"): {"ttl_ms": LEASE_MS_SHORT + 1},
    "/lock/renew": {"ttl_ms": 2 * HOUR_MS},
    "/queue/ack": {"result": LARGE},
    "/queue/bury": {"error": "failed", "traceback": LARGE},
    "/queue/extend": {"progress": LARGE},
    "/queue/nack": {"error": "failed", "traceback": LARGE},
    "/queue/redrive": {"to": "t2"},
    ("/queue/redrive", "both topics on one Redis server"): {"to": "t2"},
    "/queue/signal": {"data": LARGE},
    "/queue/step": {"result": LARGE},
    "/cache/get": {"key": "k3", "fill_ms": 1_000},
    ("/cache/get", "`refresh`"): {"fill_ms": 1_000, "refresh": True},
    "/cache/touch": {"ttl_ms": 2 * HOUR_MS},
    "/cache/rate-limit": {"per_ms": HOUR_MS},
    ("/cache/rate-limit", "for a count that exists, or with `per_ms` of up to a minute"): {"per_ms": LEASE_MS_SHORT},
    "/cache/rate-limits": {"key": "k"},
    ("/cache/rate-limits", "if each count exists, or has `per_ms` of up to a minute"): {
        "key": "k",
        "limits": [{"limit": 1, "per_ms": LEASE_MS_SHORT}],
    },
    ("/cache/put", "`evictable`"): {"ttl_ms": HOUR_MS, "evictable": True},
    ("/cache/mput", "`evictable`"): {"items": [{"key": "k", "value": 1, "ttl_ms": HOUR_MS}], "evictable": True},
    "/atomic": {"operations": [{"op": "queue.publish", "topic": "t", "data": 1}]},
    ("/atomic", "no publish, put or increment"): {"operations": [ACK]},
}
"""Fields that replace those of the example, so that the request stores as much as its form allows."""
NEEDS_TWO_SERVERS = "/queue/redrive"
"""tests/server/queue/dead_letters/test_dead_letter_moves.py has the move between two servers."""


class Case(NamedTuple):
    name: str
    path: str
    request: dict[str, Any]
    memory: MemoryClass


def cases_of(operation: Operation) -> Iterator[Case]:
    path, example = operation.path, example_of(operation)
    if path != NEEDS_TWO_SERVERS:
        yield Case(path, path, example | CHANGES.get(path, {}), operation.memory)
    if operation.memory.special_case:
        condition, memory, _ = operation.memory.special_case
        yield Case(f"{path} with {condition}", path, example | CHANGES[path, condition], memory)
    if operation.memory is classes.FOLLOW_UP:
        yield Case(f"{path} with little data", path, example, classes.BEGUN)


CASES = [case for operation in OPERATIONS if operation.guarantee is not DECIDED for case in cases_of(operation)]
DECISIONS = [operation for operation in OPERATIONS if operation.guarantee is DECIDED]


@pytest.fixture(scope="module")
def redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("redis")) as server:
        yield server


@pytest.fixture(scope="module")
def fillable_node(tmp_path_factory: pytest.TempPathFactory, redis: RedisServer) -> Iterator[HttpNode]:
    with ballasted_node(tmp_path_factory.mktemp("node"), redis) as started:
        yield started


def expected(memory: MemoryClass, percent: int) -> str | None:
    refused_from, code = REFUSALS.get(memory.name, (0, None))
    return code if percent >= refused_from else None


@pytest.mark.parametrize("percent", LEVELS)
def test_each_operation_is_refused_only_as_its_class_says(
    redis: RedisServer, fillable_node: HttpNode, percent: int
) -> None:
    requests = [prepare(fillable_node, case.path, case.request) for case in CASES]
    with filled_to(redis, fillable_node, percent):
        responses = [fillable_node.post(case.path, request) for case, request in zip(CASES, requests, strict=True)]
    codes = {case.name: response.json.get("code") for case, response in zip(CASES, responses, strict=True)}
    assert codes == {case.name: expected(case.memory, percent) for case in CASES}


@pytest.mark.parametrize("percent", LEVELS)
def test_decisions_of_the_cluster_are_not_refused_for_memory(
    redis: RedisServer, fillable_node: HttpNode, percent: int
) -> None:
    """Most examples name a node, script set or key that does not exist, and are refused for that reason."""
    assert {operation.memory for operation in DECISIONS} == {classes.STORES_NOTHING}
    with filled_to(redis, fillable_node, percent):
        responses = [fillable_node.post(operation.path, operation.examples[0].request) for operation in DECISIONS]
    assert [response.json for response in responses if response.status >= 500] == []

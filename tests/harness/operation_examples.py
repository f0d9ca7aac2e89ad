"""Makes the example of an `@operation` succeed on a node, so that tests need no table of requests.

The examples share a few names, for which `prepare` creates the data. CONTRIBUTING.md lists those names.
"""

from collections.abc import Mapping
from itertools import count
from typing import Any

from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from tests.harness.support import HttpNode

DATA_OPERATIONS = [operation for operation in OPERATIONS if operation.path.startswith(("/lock/", "/queue/", "/cache/"))]
EXAMPLE_RECEIPT = "1.1.1763890000123.order-17"
EXAMPLE_TOKEN = 68_719_476_737
EXAMPLE_BATCH = "b-6f1c0e52a9d34b7788e0"
HOUR_MS = 3_600_000
NAME_FIELDS = ("resource", "topic", "key")
"""The fields of a request that name its lock, topic or cache key."""
REMEDY = (
    "Let the operation's first example use the names that CONTRIBUTING.md lists under 'Example data', "
    "or create its data in tests/harness/operation_examples.py"
)

_CHANGES: dict[str, dict[str, Any]] = {
    "/lock/acquire": {"resource": "r2"},
    "/queue/delete": {"force": True},
    "/queue/subscribe": {"topic": "t2"},
    "/queue/unsubscribe": {"topic": "t3"},
}
"""Fields that replace those of an example which would be refused on the shared data."""
_numbers = count()


def example_of(operation: Operation) -> dict[str, Any]:
    assert operation.examples, f"Add `examples` to the @operation of {operation.path}"
    return {**operation.examples[0].request, **_CHANGES.get(operation.path, {})}


def prepare(node: HttpNode, path: str, request: Mapping[str, Any], suffix: str = "") -> dict[str, Any]:
    """Create the data that examples refer to, under new names. Returns the request with those names.

    The new names end with `suffix`, which can select a partition.
    """
    number = next(_numbers)
    names = ["r1", "k", "t", "t2", "t3", *(request[field] for field in NAME_FIELDS if field in request)]
    actual: dict[Any, Any] = {name: f"{name}-{number}{suffix}" for name in names}
    if path.startswith("/lock/"):
        mode = "shared" if path == "/lock/upgrade" else "exclusive"
        hold = node.ok("/lock/acquire", resource=actual["r1"], owner="alice", mode=mode, ttl_ms=HOUR_MS)
        actual[EXAMPLE_TOKEN] = hold["token"]
    elif path.startswith("/cache/"):
        actual[EXAMPLE_TOKEN] = node.ok("/cache/put", key=actual["k"], value=1, ttl_ms=HOUR_MS)["version"]
    elif request.get("topic") == "t3":
        node.ok("/queue/subscribe", topic=actual["t3"], subscription="s")
    elif request.get("topic", "t") == "t":
        actual |= _prepare_topic(node, actual["t"])
    return {field: _replaced(value, actual) for field, value in request.items()}


def _prepare_topic(node: HttpNode, topic: str) -> dict[str, str]:
    messages = [{"id": name, "data": 1, "keep_finished_ms": HOUR_MS} for name in ("dead", "order-17", "order-18")]
    node.ok("/queue/publish", topic=topic, messages=[*messages, {"id": "delayed", "data": 1, "delay_ms": HOUR_MS}])
    dead, running = node.ok("/queue/consume", topic=topic, max=2, visibility_ms=HOUR_MS)["messages"]
    node.ok("/queue/bury", topic=topic, receipt=dead["receipt"])
    node.ok("/queue/schedule", topic=topic, name="nightly", every_ms=24 * HOUR_MS, data=1)
    batch = node.ok("/queue/batch", topic=topic, messages=[{"data": 1}])["batch"]
    return {EXAMPLE_RECEIPT: running["receipt"], EXAMPLE_BATCH: batch}


def _replaced(value: Any, actual: Mapping[Any, Any]) -> Any:
    if isinstance(value, dict):
        return {field: _replaced(item, actual) for field, item in value.items()}
    if isinstance(value, list):
        return [_replaced(item, actual) for item in value]
    return actual.get(value, value)

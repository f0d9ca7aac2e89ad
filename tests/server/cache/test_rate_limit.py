"""/cache/rate-limit, through the operation and the real script."""

from typing import Any

from tests.harness.direct_node import DirectNode

HOURLY: dict[str, Any] = {"key": "k", "limit": 2, "per_ms": 3_600_000}


async def test_count_is_shared_by_nodes_and_apart_from_values_and_other_windows(node: DirectNode) -> None:
    assert await node.ask("/cache/rate-limit", **HOURLY) == {"allowed": True, "remaining": 1, "retry_after_ms": 0}
    await node.ask("/cache/put", key="k", value=1)
    await node.ask("/cache/invalidate", key="k")
    assert (await node.ask("/cache/rate-limit", **HOURLY | {"per_ms": 7_200_000}))["remaining"] == 1
    assert [(await node.ask_another("/cache/rate-limit", **HOURLY))["allowed"] for _ in range(2)] == [True, False]


async def test_cost_above_the_limit_is_an_error(node: DirectNode) -> None:
    assert (await node.refusal("/cache/rate-limit", **HOURLY, cost=3)).fields["field"] == "cost"

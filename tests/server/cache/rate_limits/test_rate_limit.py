"""/cache/rate-limit and /cache/rate-limits, through the operations and the real scripts."""

from typing import Any
from unittest.mock import ANY

import pytest

from tests.harness.in_process.direct_node import DirectNode

HOURLY: dict[str, Any] = {"key": "k", "limit": 2, "per_ms": 3_600_000}
LIMIT: dict[str, Any] = {"limit": 2, "per_ms": 3_600_000}


async def test_count_is_shared_by_nodes_and_apart_from_values_and_other_windows(direct_node: DirectNode) -> None:
    assert await direct_node.ask("/cache/rate-limit", **HOURLY) == {
        "allowed": True,
        "remaining": 1,
        "retry_after_ms": 0,
        "admitted_ms": ANY,
    }
    await direct_node.ask("/cache/put", key="k", value=1)
    await direct_node.ask("/cache/invalidate", key="k")
    assert (await direct_node.ask("/cache/rate-limit", **HOURLY | {"per_ms": 7_200_000}))["remaining"] == 1
    assert [(await direct_node.ask_another("/cache/rate-limit", **HOURLY))["allowed"] for _ in range(2)] == [
        True,
        False,
    ]


async def test_cost_above_the_limit_is_an_error(direct_node: DirectNode) -> None:
    assert (await direct_node.refusal("/cache/rate-limit", **HOURLY, cost=3)).fields["field"] == "cost"


async def test_named_limit_has_its_own_count_and_an_unnamed_one_shares_that_of_rate_limit(
    direct_node: DirectNode,
) -> None:
    for key in ("k", "k:n", "kn"):
        await direct_node.ask("/cache/rate-limit", key=key, **LIMIT)
    verdict = await direct_node.ask(
        "/cache/rate-limits", key="k", limits=[LIMIT | {"name": "{n}"}, LIMIT | {"name": "n"}, LIMIT]
    )
    assert verdict == {"allowed": True, "remaining": [1, 1, 0], "retry_after_ms": 0, "admitted_ms": ANY}


@pytest.mark.parametrize(
    ("limits", "field"),
    [
        ([LIMIT, LIMIT | {"limit": 5}], "limits[1]"),
        ([LIMIT | {"name": "n"}, LIMIT, LIMIT | {"name": "n"}], "limits[2]"),
        ([LIMIT, LIMIT | {"name": "n", "cost": 3}], "limits[1].cost"),
        ([LIMIT | {"name": "a\1b"}], "limits[0].name"),
    ],
)
async def test_invalid_limits_are_refused_by_field(direct_node: DirectNode, limits: list[Any], field: str) -> None:
    assert (await direct_node.refusal("/cache/rate-limits", key="k", limits=limits)).fields["field"] == field


async def test_call_that_waits_reports_what_is_left_at_its_reserved_time(direct_node):
    hourly = {"limit": 10, "per_ms": 3_600_000, "cost": 6}
    limits = [hourly, {"limit": 1000, "per_ms": 86_400_000}]
    waiting = {"key": "k", "reserve_within_ms": 86_400_000}
    assert (await direct_node.ask("/cache/rate-limits", limits=limits, **waiting))["remaining"] == [4, 999]
    assert (await direct_node.ask("/cache/rate-limits", limits=limits, **waiting))["remaining"] == [4, 998]
    assert (await direct_node.ask("/cache/rate-limit", **hourly, **waiting))["remaining"] == 4
    refused = await direct_node.ask("/cache/rate-limits", key="k", limits=limits)
    read = await direct_node.ask("/cache/rate-limits", key="k", limits=[limit | {"cost": 0} for limit in limits])
    assert refused["remaining"] == read["remaining"] == [0, 0]

"""Large requests yield to the event loop, so that others are served in between."""

import asyncio
from collections.abc import Awaitable, Callable
from itertools import count
from typing import Any

import pytest

from simpul_server.runtime import time_slices
from tests.harness.in_process.direct_node import DirectNode

MANY = 40
PARTITIONS_OF_MANY = 25
"""At least so many partitions have a topic then."""


async def iterations_of(work: Awaitable[Any]) -> int:
    """Count the event-loop iterations until `work` is done."""
    doing, iterations = asyncio.ensure_future(work), 0
    while not doing.done():
        iterations += 1
        await asyncio.sleep(0)
    await doing
    return iterations


async def publish_one_by_one(node: DirectNode) -> None:
    for number in range(MANY):
        await node.ask("/queue/publish", topic=f"t{number}", data=1)


@pytest.mark.parametrize(
    ("ask", "steps"),
    [
        (lambda direct_node: direct_node.ask("/queue/publish", messages=[{"data": 1}] * MANY), MANY),
        (
            lambda direct_node: direct_node.ask(
                "/cache/mput", items=[{"key": f"k{n}", "value": 1} for n in range(MANY)]
            ),
            MANY,
        ),
        (lambda direct_node: direct_node.ask("/queues"), 2 * PARTITIONS_OF_MANY),
        (lambda direct_node: direct_node.topics.totals(), PARTITIONS_OF_MANY),
    ],
    ids=["publish", "mput", "queues", "totals"],
)
async def test_slow_request_yields_after_each_step(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, ask: Callable[[DirectNode], Awaitable[Any]], steps: int
) -> None:
    await publish_one_by_one(direct_node)
    monkeypatch.setattr(time_slices, "steady_s", lambda: 0)
    fast = await iterations_of(ask(direct_node))
    monkeypatch.setattr(time_slices, "steady_s", count().__next__)  # a second for every read of the clock
    assert await iterations_of(ask(direct_node)) >= fast + steps


async def test_one_cron_search_runs_per_loop_iteration(direct_node: DirectNode) -> None:
    asked = {"topic": "t", "data": 1, "cron": "0 3 * * *"}
    both = [direct_node.ask("/queue/schedule", name=str(number), **asked) for number in range(MANY)]
    assert await iterations_of(asyncio.gather(*both)) >= 2 * MANY - 2

"""After a restart, nothing of the old run leaves a dead-letter topic, so no old cleanup undoes the new run."""

from typing import Any

import pytest

from simpul_server.limits import COPIED_AT_ONCE_MAX
from tests.harness.in_process.direct_jobs import bury, deliver, drain, hold, send_dead, start
from tests.harness.in_process.direct_node import DirectNode


@pytest.fixture
async def node(direct_node: DirectNode) -> DirectNode:
    await direct_node.ask("/queue/settings", topic="t", dead_letter_topic="grave")
    return direct_node


async def redrive(node: DirectNode, **fields: Any) -> tuple[int, list[str]]:
    response = await node.ask("/queue/redrive", topic="grave", **fields)
    return response["redriven"], [job["reason"] for job in response.get("skipped_jobs", [])]


async def fail_with_cleanup(node: DirectNode, delivery: dict[str, Any], names: str = "a") -> None:
    await hold(node, delivery, names)
    await bury(node, delivery)
    await send_dead(node)


async def fail_next(node: DirectNode) -> None:
    await bury(node, await deliver(node))
    await send_dead(node)


async def test_job_is_not_restarted_while_its_cleanup_is_in_the_dead_letter_topic(node: DirectNode) -> None:
    await fail_with_cleanup(node, await start(node))
    await fail_next(node)
    job_letter = (await node.ask("/queue/peek", topic="grave"))["messages"][0]["id"]

    assert await redrive(node, restart=True, ids=[job_letter]) == (0, ["cleanup_dead"])
    assert await redrive(node, restart=True) == (1, ["cleanup_dead"])
    assert await redrive(node, restart=True) == (1, [])
    assert await drain(node) == [["a"], [0]]


async def test_cleanups_that_die_after_the_restart_are_not_redriven(node: DirectNode) -> None:
    await fail_with_cleanup(node, await start(node), "ab")
    assert await redrive(node, restart=True) == (1, [])
    await fail_next(node)
    await fail_next(node)
    assert await drain(node) == [[0]]

    assert await redrive(node) == (0, ["job_restarted"] * 2)


async def fail_parent(node: DirectNode, step: dict[str, Any], delivery: dict[str, Any]) -> None:
    await node.ask("/queue/children", **step, **delivery)
    await bury(node, delivery)
    await send_dead(node)


async def test_dead_cleanup_of_a_child_is_not_redriven_after_the_parents_restart(node: DirectNode) -> None:
    step = {"name": "book", "children_topic": "t", "count": 1, "messages": [{"data": "child"}]}
    parent = await start(node)
    await node.ask("/queue/children", **step, **parent)
    await fail_with_cleanup(node, await deliver(node))
    await fail_next(node)
    await fail_parent(node, step, parent)
    parent_letter = (await node.ask("/queue/peek", topic="grave"))["messages"][-1]["id"]

    assert await redrive(node, restart=True, ids=[parent_letter]) == (1, [])
    assert await redrive(node) == (0, ["cleanup_released", "job_restarted"])
    assert await drain(node) == [[0]]


async def test_restart_skips_children_whose_parent_is_in_a_later_claim(node: DirectNode) -> None:
    count = COPIED_AT_ONCE_MAX + 1
    step = {"name": "charge", "children_topic": "t", "count": count, "messages": [{"data": "child"}] * count}
    parent = await start(node)
    await node.ask("/queue/children", **step, **parent)
    for _ in range(count):
        await fail_next(node)
    await fail_parent(node, step, parent)

    redriven, reasons = await redrive(node, restart=True)
    assert (redriven, set(reasons), await drain(node)) == (1, {"parent_dead"}, [[0]])

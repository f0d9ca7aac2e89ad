"""A step with `pivot` drops the job's cleanups together with storing its result."""

from typing import Any

import pytest

from simpul_server.error_registry import JournalFull
from simpul_server.limits import STEP_BYTES_MAX
from tests.harness.in_process.direct_jobs import bury, deliver, drain, export, find, hold, start
from tests.harness.in_process.direct_node import DirectNode

SHIP: dict[str, Any] = {"name": "ship", "result": 1, "pivot": True}


@pytest.mark.parametrize("size", [1, 600])
async def test_failure_after_a_pivot_releases_only_later_cleanups(direct_node: DirectNode, size: int) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "ab", headers={"note": "x" * size})
    await direct_node.ask("/queue/step", **delivery, **SHIP)
    await hold(direct_node, delivery, "abc")  # a replay asks for the first two again
    await direct_node.ask("/queue/step", **delivery, **SHIP)  # a retry of the request
    await bury(direct_node, delivery)
    assert await drain(direct_node) == [["c"]]


async def test_pivot_that_succeeds_after_a_failed_attempt_drops_the_cleanups(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery)
    await direct_node.ask("/queue/fail-step", **delivery, name="ship", attempt=1, type="E", error="", retry_in_ms=0)
    await direct_node.ask("/queue/step", **delivery, **SHIP)
    await direct_node.ask("/queue/cancel", topic="t", id="j")
    await direct_node.ask("/queue/nack", **delivery)
    assert await drain(direct_node) == []


async def test_refused_pivot_keeps_the_cleanups_until_pivot_only(direct_node: DirectNode) -> None:
    delivery, large = await start(direct_node), "x" * (STEP_BYTES_MAX - 1_000)
    await hold(direct_node, delivery, "a")
    for number in range(4):
        await direct_node.ask("/queue/step", **delivery, name=str(number), result=large)
    with pytest.raises(JournalFull):
        await direct_node.ask("/queue/step", **delivery, **SHIP | {"result": large})
    assert "message" in (await find(direct_node))["journal"]["cleanups"][0]
    await direct_node.ask("/queue/step", **delivery, name="ship", result=None, pivot_only=True)
    await bury(direct_node, delivery)
    assert await drain(direct_node) == []
    assert len((await find(direct_node))["journal"]["steps"]) == 4


async def test_pivot_only_with_names_keeps_the_other_cleanups(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "abc")
    await direct_node.ask(
        "/queue/step", **delivery, name="ship", result=None, pivot_only=True, cleanups=["a", "c", "x"]
    )
    await bury(direct_node, delivery)
    assert await drain(direct_node) == [["b"]]


async def test_job_that_died_after_its_pivot_is_exported_and_redriven(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "a")
    await direct_node.ask("/queue/step", **delivery, **SHIP)
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    assert (await find(direct_node, "copy"))["journal"] == (await find(direct_node))["journal"]
    for topic in ("t", "copy"):
        await direct_node.ask("/queue/redrive", topic=topic)
        delivery = await deliver(direct_node, topic)
        await hold(direct_node, delivery, "a")
        await bury(direct_node, delivery)
        assert await drain(direct_node, topic) == []

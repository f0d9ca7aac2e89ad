"""A parent does not wait for a cleanup whose own children need the parent's ordering key."""

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import is_waiting, start_cleanup


@pytest.mark.parametrize("levels_below", [0, 2])
async def test_parent_goes_on_at_once_when_a_job_below_a_cleanup_needs_its_key(job: Parent, levels_below: int) -> None:
    caller = await start_cleanup(job, levels_below)
    assert await is_waiting(job)
    assert "blocked" not in await caller.children(1, topic="t", each={"key": "k"})
    assert not await is_waiting(job)


@pytest.mark.parametrize("is_imported", [False, True])
async def test_wind_down_ends_when_the_child_of_a_cleanup_needs_its_key(job: Parent, is_imported: bool) -> None:
    release = await start_cleanup(job)
    await job.send("bury")
    if is_imported:
        await job.export_and_import("t")
    await release.children(1, topic="t", each={"key": "k"})
    await job.advance(1_000)
    assert await job.drain() == ["refund", 0]


@pytest.mark.parametrize("levels_below", [0, 1])
async def test_parent_keeps_waiting_when_another_parent_holds_the_key(job: Parent, levels_below: int) -> None:
    caller = await start_cleanup(job, levels_below)
    await job.ask("/queue/publish", topic="t", id="holder", data=0, key="b")
    await (await job.take("t")).children(1)
    await caller.children(1, topic="t", each={"key": "b"})
    assert await is_waiting(job)
    await job.advance(MINUTE_MS)
    assert (await caller.children(1, topic="t"))["blocked"]["holder"] == "holder"
    assert await is_waiting(job)


async def test_parent_keeps_waiting_while_another_slot_of_its_key_may_become_free(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", key_concurrency=2)
    release = await start_cleanup(job)
    await release.children(2, topic="t", each={"key": "k"})
    assert await is_waiting(job)

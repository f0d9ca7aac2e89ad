"""A parent does not wait for a cleanup that awaits the result of a job with the parent's ordering key."""

import pytest

from tests.lua.queue.steps.parent import Parent
from tests.lua.queue.steps.sagas.cleanup_waits import is_waiting, start_cleanup


async def await_note(waiter: Parent) -> None:
    waiter_id = waiter.delivery["receipt"].rpartition(".")[2]
    await waiter.ask("/queue/find", topic="t", id="note", waiter_topic=waiter.delivery["topic"], waiter_id=waiter_id)


@pytest.mark.parametrize("levels_below", [0, 1])
async def test_parent_goes_on_only_if_the_waiter_is_or_descends_from_a_cleanup(job: Parent, levels_below: int) -> None:
    waiter = await start_cleanup(job, levels_below)
    await job.ask("/queue/publish", topic="t", id="note", data=0, key="k")
    await job.ask("/queue/find", topic="t", id="note", waiter_topic="c", waiter_id="unrelated")
    assert await is_waiting(job)
    await await_note(waiter)
    assert not await is_waiting(job)


async def test_wind_down_ends_when_a_cleanup_awaits_a_job_that_needs_its_key(job: Parent) -> None:
    release = await start_cleanup(job)
    await job.send("bury")
    await job.ask("/queue/publish", topic="t", id="note", data="note", key="k")
    await await_note(release)
    await job.advance(1_000)
    assert await job.drain() == ["refund", "note"]


@pytest.mark.parametrize("field", ["waiter_topic", "waiter_id"])
async def test_find_with_only_one_field_of_the_waiter_is_refused(job: Parent, field: str) -> None:
    await job.start()
    assert (await job.node.refusal("/queue/find", topic="t", id="j", **{field: "c"})).code == "field_missing"

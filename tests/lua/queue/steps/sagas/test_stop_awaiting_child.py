"""With `saga_wait` = never, a parent gets the outcome of a child whose cleanup has not ended."""

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import is_waiting, set_saga_wait, start_cleanup


async def test_never_wakes_the_parent_at_once_when_all_children_have_ended(job: Parent) -> None:
    await set_saga_wait(job, "never")
    await job.start()
    await job.await_children(2)
    first, second = await job.take("c"), await job.take("c")
    await first.hold("release")
    await first.send("bury")
    assert await job.drain("c") == ["release"]
    assert not await job.resumes(), "the end of the cleanup does not count its job again"
    await second.hold("release")
    await second.send("bury")
    assert await job.resumes()
    assert len((await job.children(2))["step"]["children"]["failures"]) == 2
    assert await job.drain("c") == ["release"]


@pytest.mark.parametrize(("topic", "keeps_waiting"), [("t", False), ("c", True)])
async def test_never_frees_a_waiting_parent_only_in_its_own_topic(job: Parent, topic: str, keeps_waiting: bool) -> None:
    await start_cleanup(job)
    await set_saga_wait(job, "never", topic)
    await job.advance(MINUTE_MS)
    assert await is_waiting(job) == keeps_waiting


async def test_parent_waits_again_if_never_is_reset_before_it_has_the_outcome(job: Parent) -> None:
    await set_saga_wait(job, "never")
    cleanup = await start_cleanup(job)
    await set_saga_wait(job, None)
    await job.await_children(1)
    await cleanup.send("ack")
    assert await job.resumes()
    assert not await is_waiting(job)

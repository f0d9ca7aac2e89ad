"""Which jobs behind a parent's ordering key a cleanup may be waiting for."""

from tests.lua.queue.steps.parent import MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import enqueue_note, is_waiting, start_cleanup, wait


async def test_blocked_job_is_found_before_later_jobs_of_its_key(job: Parent) -> None:
    cleanup = await start_cleanup(job)
    await enqueue_note(job)
    await wait(cleanup, "sleep")
    await enqueue_note(job)
    await job.advance(MINUTE_MS)
    assert not await is_waiting(job)


async def test_child_of_a_job_that_the_cleanup_may_have_enqueued_counts_as_blocked(job: Parent) -> None:
    cleanup = await start_cleanup(job)
    await job.ask("/queue/publish", topic="other", data=0)
    await (await job.take("other")).children(1, topic="t", each={"key": "k"})
    await wait(cleanup, "wait")
    await job.advance(MINUTE_MS)
    assert not await is_waiting(job)

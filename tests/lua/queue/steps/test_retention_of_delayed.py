"""The retention ends no message before its first delivery is due."""

from tests.lua.queue.steps.parent import HOUR_MS, Parent


async def test_shorter_retention_does_not_expire_a_message_that_is_already_delayed(job: Parent) -> None:
    await job.ask("/queue/publish", topic="t", data="late", delay_ms=2 * HOUR_MS)
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS)
    await job.advance(2 * HOUR_MS)
    assert await job.drain() == ["late"]


async def test_schedule_with_an_interval_beyond_the_retention_is_delivered(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS)
    await job.ask("/queue/schedule", topic="t", name="daily", data="tick", every_ms=24 * HOUR_MS)
    await job.advance(2 * HOUR_MS)
    await job.ask("/queue/run-schedule", topic="t", name="daily")
    assert await job.drain() == ["tick"]

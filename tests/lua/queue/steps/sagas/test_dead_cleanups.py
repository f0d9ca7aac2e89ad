"""A dead cleanup stays until somebody redrives or removes it."""

from typing import Any

from tests.lua.queue.steps.parent import HOUR_MS, Parent

RETENTION_MS = 14 * 24 * HOUR_MS


async def die_with_cleanups(job: Parent, count: int = 1) -> list[str]:
    """The job and its cleanups become dead letters. Returns the cleanups' ids."""
    await job.start()
    ids = [await job.hold(f"refund {number}") for number in range(count)]
    await job.send("bury")
    for _ in ids:
        await job.run_children(1, topic="t", fails=True)
    return ids


async def bury_plain(job: Parent) -> None:
    await job.ask("/queue/publish", topic="t", data=0)
    await job.run_children(1, topic="t", fails=True)


async def state(job: Parent, topic: str = "t") -> Any:
    return await job.ask("/queue/{topic}", topic=topic)


async def test_dead_cleanup_outlasts_the_retention_and_can_be_redriven(job: Parent) -> None:
    await die_with_cleanups(job)
    await job.advance(10 * RETENTION_MS)
    assert (await job.state("j", "t"), (await state(job))["dead"]) == (None, 1)
    await job.ask("/queue/redrive", topic="t")
    assert await job.drain() == ["refund 0"]
    assert await job.leaves_nothing()


async def test_dead_letters_behind_many_dead_cleanups_still_expire(job: Parent) -> None:
    for _ in range(3):
        ids = await die_with_cleanups(job, 40)
        await job.ask("/queue/purge", topic="t", ids=["j"])
    for remaining in (120, 119):
        await bury_plain(job)
        await job.advance(RETENTION_MS + 1)
        assert (await state(job))["dead"] == remaining
        await job.ask("/queue/purge", topic="t", ids=ids[:1])  # the last one that died


async def test_import_keeps_an_old_dead_cleanup(job: Parent) -> None:
    await die_with_cleanups(job)
    await job.advance(2 * RETENTION_MS)
    await job.export_and_import("t")
    await job.advance(2 * RETENTION_MS)
    assert (await state(job))["dead"] == 1


async def test_cleanup_in_a_dead_letter_topic_neither_expires_nor_is_dropped(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", dead_letter_topic="other", retention_ms=HOUR_MS)
    await job.ask("/queue/settings", topic="other", retention_ms=HOUR_MS, max_length=2, overflow="drop_oldest")
    await die_with_cleanups(job)
    for _ in range(3):
        await job.advance()
        await bury_plain(job)
    await job.advance()
    await job.advance(2 * HOUR_MS)
    assert (await state(job, "other"))["ready"] == 1
    await job.ask("/queue/redrive", topic="other")
    await job.advance(2 * HOUR_MS)
    assert await job.drain() == ["refund 0"]

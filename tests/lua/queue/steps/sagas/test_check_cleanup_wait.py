"""A parent does not wait for ever for a cleanup that has enqueued a job with its ordering key, and waits for that."""

import pytest

from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import enqueue_note, fail_child, is_waiting, start_cleanup, wait


@pytest.mark.parametrize("kind", ["in flight", "wait", "sleep", "children", "uncounted retry"])
async def test_parent_goes_on_after_a_minute_if_a_waiting_cleanup_may_have_enqueued_a_job_with_its_key(
    job: Parent, kind: str, caplog: pytest.LogCaptureFixture
) -> None:
    cleanup = await start_cleanup(job)
    await enqueue_note(job)
    await wait(cleanup, kind)
    await job.advance(MINUTE_MS - 1_000)
    assert await is_waiting(job)
    await job.advance(MINUTE_MS)
    assert not await is_waiting(job)
    assert "the job 'j' of 't' no longer waits for the cleanup" in caplog.text


async def test_parent_goes_on_if_a_job_with_its_key_is_published_while_a_cleanup_awaits_a_signal(job: Parent) -> None:
    await wait(await start_cleanup(job), "wait")
    await enqueue_note(job)
    await job.advance(MINUTE_MS)
    assert not await is_waiting(job)


@pytest.mark.parametrize("is_polling", [False, True])
async def test_cleanup_that_failed_once_is_awaited_unless_it_then_polls(job: Parent, is_polling: bool) -> None:
    cleanup = await start_cleanup(job)
    await cleanup.send("step", name="enqueue", result=0)
    await enqueue_note(job)
    await cleanup.send("nack", delay_ms=1_000, error="down")
    assert await cleanup.resumes(1_000, "c")
    await cleanup.send("nack", delay_ms=HOUR_MS, error="not yet", count_attempt=not is_polling)
    await job.advance(MINUTE_MS)
    assert await is_waiting(job) != is_polling


async def test_parent_keeps_waiting_for_a_cleanup_whose_step_backs_off(job: Parent) -> None:
    cleanup = await start_cleanup(job)
    await enqueue_note(job)
    await cleanup.send("fail-step", name="s", attempt=1, type="OSError", error="down", retry_in_ms=HOUR_MS)
    await cleanup.send("suspend", name="s", kind="retry")
    await job.advance(2 * MINUTE_MS)
    assert await is_waiting(job)


async def test_wind_down_ends_if_a_waiting_cleanup_may_have_enqueued_a_job_with_its_key(job: Parent) -> None:
    cleanup = await start_cleanup(job)
    await job.send("bury")
    await enqueue_note(job)
    await wait(cleanup, "wait")
    await job.advance(MINUTE_MS)
    assert await job.drain() == ["refund", "note"]


@pytest.mark.parametrize("is_blocked", [False, True])
async def test_imported_cleanup_is_checked_only_against_jobs_since_its_release(job: Parent, is_blocked: bool) -> None:
    await job.start(key="k")
    await enqueue_note(job)
    await fail_child(job)
    cleanup = await job.take("c")
    await enqueue_note(job, "k" if is_blocked else "b")
    await wait(cleanup, "wait")
    await job.export_and_import("c")
    assert await is_waiting(job)
    await job.advance(MINUTE_MS)
    assert await is_waiting(job) != is_blocked


@pytest.mark.parametrize("case", ["earlier job", "later job", "another key", "backoff", "short delivery"])
async def test_parent_keeps_waiting_for_a_slow_cleanup_that_it_does_not_block(job: Parent, case: str) -> None:
    await job.start(key="k")
    await fail_child(job)
    if case == "earlier job":
        await enqueue_note(job)
    cleanup = await job.take("c")
    if case == "later job":
        await wait(cleanup, "sleep")
    if case != "earlier job":
        await enqueue_note(job, "b" if case == "another key" else "k")
    if case in ("backoff", "short delivery"):
        await cleanup.send("nack", delay_ms=HOUR_MS if case == "backoff" else MINUTE_MS)
        assert await cleanup.resumes(MINUTE_MS, "c") == (case == "short delivery")
    else:
        await job.advance(MINUTE_MS)
    await job.advance(MINUTE_MS - 1_000)
    assert await is_waiting(job)

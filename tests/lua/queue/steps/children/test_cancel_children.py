"""A job cancels the children of one step, and waits for them, their descendants and their cleanups."""

from typing import Any

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def cancel(job: Parent, count: int) -> Any:
    return await job.send("children", name="s", children_topic="c", count=count, cancel=True)


async def cancel_and_suspend(job: Parent, count: int) -> None:
    progress = await cancel(job, count)
    assert progress["step"]["state"] == "waiting"
    assert (await job.send("suspend", name="s", kind="children", duration_ms=progress["check_in_ms"]))["suspended"]


def failed_states(progress: Any) -> dict[int, str]:
    assert (progress["step"]["state"], progress["step"]["children"]["cancelled"]) == ("done", True)
    return {failure["index"]: failure["state"] for failure in progress["step"]["children"].get("failures", ())}


async def test_cancel_keeps_finished_results_and_ends_ready_children_at_once(job: Parent) -> None:
    await job.start()
    await job.children(450)
    await job.run_children(1, result="booked")
    progress = await cancel(job, 450)
    assert failed_states(progress) == dict.fromkeys(range(1, 450), "cancelled")
    assert progress["step"]["result"][0] == "booked"
    assert await job.drain("c") == []
    await job.send("ack")
    assert await job.leaves_nothing()


@pytest.mark.parametrize("levels_below", [0, 1])
async def test_cancel_waits_for_a_running_descendant_and_its_cleanup(job: Parent, levels_below: int) -> None:
    await job.start()
    await job.children(1)
    running, topic = await job.take("c"), "c"
    if levels_below:
        await running.await_children(1, topic="other")
        running, topic = await job.take("other"), "other"
    await running.hold("release")
    await cancel_and_suspend(job, 1)
    assert not await job.resumes()
    assert (await running.send("extend", visibility_ms=MINUTE_MS))["cancelling"]
    await running.send("nack")
    assert not await job.resumes(10_000)
    assert await job.drain(topic) == ["release"]
    assert await job.resumes(10_000)
    assert failed_states(await cancel(job, 1)) == {0: "cancelled"}


@pytest.mark.parametrize("age_ms", [0, 50 * MINUTE_MS])
async def test_long_wait_for_a_cancelled_child_that_keeps_running_is_reported_once(
    job: Parent, age_ms: int, caplog: pytest.LogCaptureFixture
) -> None:
    await job.start()
    stem = (await job.children(250))["step"]["children"]["stem"]
    await job.take("c")
    await job.advance(age_ms)
    await cancel_and_suspend(job, 250)
    assert caplog.messages == []
    assert await job.resumes(MINUTE_MS)
    for _ in range(2):
        await cancel(job, 250)
        (warning,) = caplog.messages
        assert f"is held up by the job '{stem}-0' of 'c'. That job was cancelled, but has not ended" in warning
        await job.advance(2 * MINUTE_MS)


async def test_child_that_finishes_despite_the_cancel_keeps_its_result(job: Parent) -> None:
    await job.start()
    await job.children(1)
    running = await job.take("c")
    await cancel_and_suspend(job, 1)
    await running.send("ack", result="booked")
    assert await job.resumes()
    progress = await cancel(job, 1)
    assert (failed_states(progress), progress["step"]["result"]) == ({}, ["booked"])


async def test_delayed_first_request_publishes_no_child_after_the_cancel(job: Parent) -> None:
    await job.start()
    assert failed_states(await cancel(job, 2)) == {0: "cancelled", 1: "cancelled"}
    await job.children(2)
    assert await job.drain("c") == []


@pytest.mark.parametrize("is_imported", [False, True])
async def test_later_request_without_cancel_publishes_no_remaining_child(job: Parent, is_imported: bool) -> None:
    await job.ask("/queue/settings", topic="c", max_length=1)
    await job.start()
    assert (await job.children(2))["refused"] == "topic_full"
    running = await job.take("c")
    await cancel_and_suspend(job, 2)
    if is_imported:
        await job.export_and_import("t")
    await running.send("nack")
    assert await job.resumes()
    assert failed_states(await job.children(2)) == {0: "cancelled", 1: "cancelled"}
    assert await job.drain("c") == []


async def test_no_redrive_runs_a_dead_child_of_a_cancelled_step(job: Parent) -> None:
    await job.start()
    await job.children(2)
    await job.run_children(1, fails=True)
    assert failed_states(await cancel(job, 2)) == {0: "dead", 1: "cancelled"}
    await job.send("step", name="refund", result=0)
    await job.send("bury")
    assert await job.skipped("c") == ["parent_undone"]
    assert await job.skipped("t") == [], "the cancelled step is no failure that the refund has handled"


async def test_cancel_with_saga_wait_never_does_not_wait_for_a_running_child(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", saga_wait="never")
    await job.start()
    await job.children(1)
    running = await job.take("c")
    assert failed_states(await cancel(job, 1)) == {0: "cancelled"}
    assert (await running.send("extend", visibility_ms=MINUTE_MS))["cancelling"]


async def test_cancel_of_a_concluded_step_returns_its_outcomes(job: Parent) -> None:
    await job.start()
    await job.children(1)
    await job.run_children(result="booked")
    concluded = await job.children(1)
    assert await cancel(job, 1) == concluded

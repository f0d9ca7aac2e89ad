"""The setting `saga_wait` of a parent's topic decides whether the waits after a job's end take place."""

import pytest

from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import (
    enqueue_note,
    is_waiting,
    set_saga_wait,
    start_cleanup,
    wait,
)


@pytest.mark.parametrize("is_set_late", [False, True])
async def test_never_starts_a_cleanup_while_its_cancelled_child_runs(job: Parent, is_set_late: bool) -> None:
    await set_saga_wait(job, None if is_set_late else "never")
    await job.start(key="k")
    await job.hold("shut down")
    running, ready = await job.await_children(2)
    child = await job.take("c")
    await enqueue_note(job)
    await job.cancel("j")
    if is_set_late:
        await job.advance(10 * MINUTE_MS)
        assert await job.drain() == []
        await set_saga_wait(job, "never")
        await job.advance(10_000)
    assert await job.drain() == ["shut down", "note"]
    assert await job.state(running) == "inflight"
    assert await job.state(ready) in ("cancelled", None)
    assert (await child.send("extend", visibility_ms=1_000))["cancelling"]


async def test_never_still_marks_dead_descendants_as_undone(job: Parent) -> None:
    await set_saga_wait(job, "never")
    await job.start()
    await job.hold("refund")
    await job.await_children(1)
    await (await job.take("c")).await_children(2, topic="other")
    await job.run_children(1, "other", fails=True)
    await job.cancel("j")
    assert await job.drain() == ["refund"]
    assert await job.skipped("other") == ["parent_undone"]


@pytest.mark.parametrize("is_collected", [False, True])
async def test_restart_supersedes_a_cleanup_that_died_after_its_parent_went_on(job: Parent, is_collected: bool) -> None:
    await set_saga_wait(job, "never")
    await job.start()
    await job.hold("refund")
    stem = (await job.children(1))["step"]["children"]["stem"]
    child = await job.take("c")
    await child.hold("release")
    if is_collected:
        await child.send("nack")
        await job.cancel(f"{stem}-0", "c")
        await job.advance()
        assert not await is_waiting(job)
        await job.advance()
    await job.send("bury")
    assert await job.drain() == ["refund"]
    if not is_collected:
        await child.send("nack")
    await job.advance(HOUR_MS)
    assert await job.run_children(fails=True) == ["release"]
    assert await job.skipped("t", restart=True) == []
    await job.advance()
    assert await job.skipped("c") == ["job_restarted"]


@pytest.mark.parametrize("saga_wait", [None, "always"])
@pytest.mark.parametrize("kind", ["in flight", "wait", "sleep", "children", "uncounted retry"])
async def test_unrelated_job_with_the_parents_key_does_not_let_its_refund_overtake_a_cleanup(
    job: Parent, saga_wait: str | None, kind: str
) -> None:
    await set_saga_wait(job, saga_wait)
    cleanup = await start_cleanup(job)
    await job.send("bury")
    await enqueue_note(job)
    await wait(cleanup, kind)
    for _ in range(3):
        await job.advance(MINUTE_MS)
    assert await job.drain() == []


@pytest.mark.parametrize("call", ["child", "result"])
@pytest.mark.parametrize(("key", "is_proven"), [("k", True), ("b", False)])
async def test_only_a_proven_deadlock_ends_the_wait(
    job: Parent, call: str, key: str, is_proven: bool, caplog: pytest.LogCaptureFixture
) -> None:
    cleanup = await start_cleanup(job)
    await job.ask("/queue/publish", topic="t", id="holder", data=0, key="b")
    await (await job.take("t")).children(1)
    await job.ask("/queue/publish", topic="t", id="note", data=0, key=key)
    for _ in range(2):
        if call == "child":
            await cleanup.children(1, topic="t", each={"key": key})
        else:
            await job.ask("/queue/find", topic="t", id="note", waiter_topic="c", waiter_id=cleanup.id)
        assert await is_waiting(job) != is_proven
        await job.advance(MINUTE_MS)
    assert caplog.text.count(f"the job 'j' of 't' no longer waits for the cleanup '{cleanup.id}' of 'c'") == is_proven


async def test_children_of_a_cleanup_borrow_a_place_in_the_full_topic_of_its_ancestor(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", max_length=1)
    cleanup = await start_cleanup(job)
    for index in range(2):
        await cleanup.children(2, topic="t")
        await job.advance(MINUTE_MS)
        assert await job.drain() == [index]
    assert (await cleanup.children(2, topic="t"))["step"]["state"] == "done"
    assert await is_waiting(job)


@pytest.mark.parametrize("topics", [("t", "c"), ("c", "t")])
async def test_parent_that_is_imported_into_a_topic_with_never_goes_on(job: Parent, topics: tuple[str, str]) -> None:
    await wait(await start_cleanup(job), "sleep")
    await job.await_children(1)
    await job.export_and_import(*topics)
    await set_saga_wait(job, "never")
    assert await job.resumes(MINUTE_MS)
    assert not await is_waiting(job)

"""queue.collect_children finds how each child has ended, wherever it has been meanwhile."""

import pytest

from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent


async def test_each_kind_of_failure_is_stored_and_tolerated_ones_survive_a_redrive(job: Parent) -> None:
    await job.start()
    ids = await job.await_children(5, each={"ttl_ms": 1_000})
    await job.run_children(1)
    await job.run_children(1, fails=True)
    await job.ask("/queue/cancel", topic="c", id=ids[2])
    await job.ask("/queue/purge", topic="c", ids=[ids[3]])
    assert await job.resumes(1_001)
    step = (await job.children(5, return_failures=True))["step"]
    assert step["result"] == [0, None, None, None, None]
    failures = [(child["index"], child["state"], child.get("reason")) for child in step["children"]["failures"]]
    assert failures == [(1, "dead", "no paper"), (2, "cancelled", None), (3, "vanished", None), (4, "expired", None)]
    await job.send("bury")
    await job.export_and_import("t")
    await job.ask("/queue/redrive", topic="t")
    assert await job.resumes()
    assert (await job.send("steps"))["steps"] == [step]


async def test_children_of_a_deleted_topic_have_vanished_at_the_periodic_check(job: Parent) -> None:
    await job.start()
    await job.children(1)
    await job.send("suspend", name="go", kind="wait")
    await job.ask("/queue/delete", topic="c")
    assert await job.resumes(MINUTE_MS)
    assert (await job.children(1))["step"]["children"]["failures"] == [{"index": 0, "state": "vanished"}]


async def test_imported_children_wake_their_imported_parent_and_are_released(job: Parent) -> None:
    await job.start()
    await job.await_children(2)
    await job.run_children(1)
    for topic in ("t", "c"):
        await job.export_and_import(topic)
    assert await job.resumes(MINUTE_MS + 1)
    await job.await_children(2)
    assert await job.run_children() == [1]
    assert await job.resumes()
    assert (await job.children(2))["step"]["result"] == [0, 1]
    await job.send("ack")
    await job.advance(HOUR_MS)
    assert await job.leaves_nothing()


@pytest.mark.parametrize(
    ("dead_letters", "is_child_first"), [("c", True), ("c", False), ("other", True), ("other", False)]
)
async def test_redriven_parent_keeps_its_results_and_gets_that_of_its_redriven_child(
    job: Parent, dead_letters: str, is_child_first: bool
) -> None:
    if dead_letters != "c":
        await job.ask("/queue/settings", topic="c", dead_letter_topic=dead_letters)
    await job.start()
    await job.await_children(2)
    await job.run_children(1)
    await job.run_children(1, fails=True)
    assert await job.resumes()
    assert (await job.children(2))["step"]["children"]["failures"][0]["reason"] == "no paper"
    await job.send("bury")
    await job.advance()
    await job.advance(HOUR_MS)
    for topic in (dead_letters, "t"):
        await job.ask("/queue/redrive", topic=topic)
    if not is_child_first:
        assert await job.resumes()
        await job.await_children(2)
    assert await job.run_children() == [1]
    assert await job.resumes()
    step = (await job.children(2))["step"]
    assert (step["result"], "failures" in step["children"]) == ([0, 1], False)


@pytest.mark.parametrize("order", ["tc", "ct"])
async def test_cancel_of_an_imported_parent_reaches_its_children_before_its_next_run(job: Parent, order: str) -> None:
    await job.start()
    await job.await_children(2)
    exports = {topic: (await job.ask("/queue/export", topic=topic))["messages"] for topic in order}
    for topic in order:
        await job.ask("/queue/delete", topic=topic)
    for topic in order:
        assert (await job.ask("/queue/import", topic=topic, messages=exports[topic]))["stored"]
    await job.ask("/queue/cancel", topic="t", id="j")
    await job.advance(0)
    assert await job.run_children() == []
    await job.advance(HOUR_MS)
    assert await job.leaves_nothing()


async def test_cancel_of_an_imported_copy_leaves_the_children_to_the_original(job: Parent) -> None:
    await job.start()
    await job.await_children(2)
    await job.ask("/queue/import", topic="other", messages=(await job.ask("/queue/export", topic="t"))["messages"])
    await job.ask("/queue/cancel", topic="other", id="j")
    await job.advance(0)
    assert await job.run_children() == [0, 1]
    assert await job.resumes()

"""The redrive of a parent redrives its dead children, when its next run asks for their outcomes."""

import msgspec
import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def die_of_last_child(job: Parent) -> None:
    """The child 0 is done, and the child 1 is dead."""
    await job.start()
    await job.children(2)
    await job.run_children(1, result="first")
    await job.run_children(fails=True)
    assert (await job.children(2))["step"]["children"]["failures"]
    await job.send("bury")
    await job.advance(MINUTE_MS)


async def redrive(job: Parent, topic: str = "t") -> None:
    assert (await job.ask("/queue/redrive", topic=topic))["redriven"] == 1
    assert await job.resumes()


@pytest.mark.parametrize("moved", [None, "t", "c"])
async def test_redrive_of_a_parent_runs_only_its_dead_child_again(job: Parent, moved: str | None) -> None:
    if moved:
        await job.ask("/queue/settings", topic=moved, dead_letter_topic="other")
    await die_of_last_child(job)
    await redrive(job, "other" if moved == "t" else "t")
    await job.await_children(2)
    assert await job.run_children() == [1]
    assert await job.resumes()
    step = (await job.children(2))["step"]
    assert (step["result"], "failures" in step["children"]) == (["first", 1], False)


async def test_child_that_dies_again_fails_its_parent_and_is_not_redriven_twice(job: Parent) -> None:
    await die_of_last_child(job)
    await redrive(job)
    await job.await_children(2)
    await job.run_children(fails=True)
    assert await job.resumes()
    assert (await job.children(2))["step"]["state"] == "done"
    assert await job.run_children() == []


async def test_child_that_was_redriven_first_is_not_run_again(job: Parent) -> None:
    await die_of_last_child(job)
    await job.ask("/queue/redrive", topic="c")
    assert await job.run_children() == [1]
    await redrive(job)
    assert ((await job.children(2))["step"]["result"], await job.run_children()) == (["first", 1], [])


@pytest.mark.parametrize(("return_failures", "runs"), [(False, [0]), (True, [])])
async def test_child_that_died_after_its_parent_is_redriven_unless_failures_are_results(
    job: Parent, return_failures: bool, runs: list[int]
) -> None:
    await job.start()
    await job.children(1, return_failures=return_failures)
    await job.send("bury")
    await job.run_children(fails=True)
    await redrive(job)
    await job.children(1, return_failures=return_failures)
    assert await job.run_children() == runs


async def test_child_whose_cleanups_have_run_stays_dead_and_the_failure_says_so(job: Parent) -> None:
    await job.start()
    await job.await_children(1)
    child = await job.take("c")
    await child.hold("refund")
    await child.send("bury", reason="no paper")
    assert await job.drain("c") == ["refund"]
    assert await job.resumes()
    await job.children(1)
    await job.send("bury")
    await redrive(job)
    (failure,) = (await job.children(1))["step"]["children"]["failures"]
    assert failure["reason"] == "Not redriven with its parent (cleanup_released): no paper"
    assert await job.run_children() == []


async def test_parent_waits_while_the_topic_of_its_moved_child_is_paused(job: Parent) -> None:
    await job.ask("/queue/settings", topic="c", dead_letter_topic="other")
    await die_of_last_child(job)
    await job.ask("/queue/pause", topic="c", publish=True)
    await redrive(job)
    assert (await job.children(2))["refused"] == "topic_paused"
    await job.ask("/queue/pause", topic="c", publish=False)
    await job.children(2)
    assert await job.run_children() == [1]


async def test_pending_redrive_of_children_survives_an_export(job: Parent) -> None:
    await die_of_last_child(job)
    await job.ask("/queue/redrive", topic="t")
    assert b'"redriven":true' in msgspec.json.encode(await job.ask("/queue/export", topic="t"))
    await job.export_and_import("c", "t")
    assert await job.resumes()
    await job.children(2)
    assert await job.run_children() == [1]


async def die_of_undone_child(job: Parent) -> None:
    await job.start()
    await job.await_children(1)
    child = await job.take("c")
    await child.hold("refund")
    await child.send("bury", reason="no paper")
    await job.drain("c")
    await job.advance(MINUTE_MS)
    assert await job.resumes()
    await job.children(1)
    await job.send("bury")
    await job.advance(MINUTE_MS)


@pytest.mark.parametrize("moved", [None, "t", "c"])
async def test_redrive_of_a_parent_reports_the_child_that_stays_dead(job: Parent, moved: str | None) -> None:
    if moved:
        await job.ask("/queue/settings", topic=moved, dead_letter_topic="other")
    await die_of_undone_child(job)
    response = await job.ask("/queue/redrive", topic="other" if moved == "t" else "t")
    assert (response["redriven"], response["skipped_children"]) == (1, 1)
    assert "of topic 'c': Its cleanups were released" in response["warning"]


async def test_redrive_of_a_parent_reports_nothing_if_its_child_can_resume(job: Parent) -> None:
    await die_of_last_child(job)
    assert await job.ask("/queue/redrive", topic="t") == {"redriven": 1, "left": 0}


async def die_of_first_child_of_key(job: Parent, *, is_overtaken: bool) -> None:
    """Both children have one ordering key. The second is done if `is_overtaken`, and otherwise dead too."""
    await job.start()
    await job.children(2, each={"key": "acme"})
    await job.run_children(fails=True)
    await job.run_children(fails=not is_overtaken)
    assert (await job.children(2))["step"]["children"]["failures"]
    await job.send("bury")
    await job.advance(MINUTE_MS)


@pytest.mark.parametrize("force", [False, True])
async def test_redrive_of_a_parent_reports_its_overtaken_child(job: Parent, force: bool) -> None:
    await die_of_first_child_of_key(job, is_overtaken=True)
    response = await job.ask("/queue/redrive", topic="t", force=force)
    assert (response["redriven"], response.get("skipped_children")) == (1, 1)
    assert "of topic 'c': A later message of its ordering key is done" in response["warning"]


async def test_parent_gets_the_result_of_an_overtaken_child_that_was_forced_first(job: Parent) -> None:
    await die_of_first_child_of_key(job, is_overtaken=True)
    await job.ask("/queue/redrive", topic="c", force=True)
    assert await job.run_children() == [0]
    await redrive(job)
    assert (await job.children(2))["step"]["result"] == [0, 1]


async def test_redrive_of_a_parent_reports_nothing_if_all_children_of_a_key_are_dead(job: Parent) -> None:
    await die_of_first_child_of_key(job, is_overtaken=False)
    assert await job.ask("/queue/redrive", topic="t") == {"redriven": 1, "left": 0}

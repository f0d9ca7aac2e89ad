"""queue.undo_children: what becomes of the children of a run that a rerun or a restart has replaced."""

from typing import Any

import pytest

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.queue.steps import removed_children
from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def die_of_children(job: Parent, count: int = 1, topic: str = "c") -> None:
    await job.children(count, topic=topic)
    await job.run_children(topic=topic, fails=True)
    await job.children(count, topic=topic)
    await job.send("bury")


async def rerun(job: Parent, **fields: Any) -> Any:
    return await job.ask("/queue/rerun", **{"topic": "t", "ids": ["j"], "step": "s", **fields})


async def test_rerun_marks_all_dead_children_before_it_responds(job: Parent) -> None:
    await job.start()
    await die_of_children(job, 250)
    assert list(await rerun(job)) == ["jobs"]
    response = await job.ask("/queue/redrive", topic="c")
    assert (response["redriven"], response["skipped"]) == (0, 250)
    assert "enqueue it anew" in response["skipped_jobs"][0]["detail"]
    assert await job.resumes()
    await job.await_children(1)
    assert (await job.drain("c"), await job.drain()) == ([0], [0])
    while (await job.ask("/queue/purge", topic="c", state="dead"))["more"]:
        pass
    await job.advance(10 * MINUTE_MS)
    assert job.node.link.ask("HKEYS", job.node.queues.topics.get("t").partition.messages + b"t") == []


async def test_rerun_marks_dead_grandchildren_before_it_responds(job: Parent) -> None:
    await job.start()
    await job.await_children(1)
    await die_of_children(await job.take("c"), topic="other")
    await rerun(job)
    assert await job.skipped("other") == await job.skipped("c") == ["parent_undone"]


@pytest.mark.parametrize("fields", [{"dry_run": True}, {"step": "later"}])
async def test_dead_child_of_a_step_that_stays_can_be_redriven(job: Parent, fields: dict[str, Any]) -> None:
    await job.start()
    await job.children(1)
    await job.run_children(fails=True)
    await job.send("step", name="later", result=1)
    await job.send("bury")
    assert (await rerun(job, **fields))["jobs"][0]["reason"] is None
    await job.advance()
    assert (await job.skipped("c"), await job.run_children()) == ([], [0])


@pytest.mark.parametrize("obstacle", ["bound", "store error"])
async def test_rerun_reports_children_that_it_leaves_to_the_wind_down(
    job: Parent, monkeypatch: pytest.MonkeyPatch, obstacle: str
) -> None:
    def fail() -> None:
        raise OutcomeUnknown(reason="Redis is busy")

    await job.start()
    await die_of_children(job)
    if obstacle == "bound":
        monkeypatch.setattr(removed_children, "_CALLS_MAX", 0)
    else:
        job.node.scripts.before["queue.undo_children"] = fail
    assert (await rerun(job))["child_topics"] == ["c"]
    await job.advance()
    assert await job.skipped("c") == ["parent_undone"]


async def test_rerun_marks_children_in_a_dead_letter_topic(job: Parent) -> None:
    await job.ask("/queue/settings", topic="c", dead_letter_topic="other")
    await job.start()
    await die_of_children(job, 2)
    await job.advance()
    assert list(await rerun(job)) == ["jobs"]
    assert (await job.skipped("other"), await job.run_children()) == (["parent_undone"] * 2, [])
    assert (await job.ask("/queue/{topic}", topic="other"))["ready"] == 2


@pytest.mark.parametrize("moved", [None, "t", "c"])
async def test_restart_marks_dead_children_before_it_responds(job: Parent, moved: str | None) -> None:
    if moved:
        await job.ask("/queue/settings", topic=moved, dead_letter_topic="other")
    await job.start()
    await die_of_children(job)
    await job.advance()
    response = await job.ask("/queue/redrive", topic="other" if moved == "t" else "t", restart=True)
    assert (response["redriven"], response.get("warning")) == (1, None)
    assert (await job.skipped("other" if moved == "c" else "c"), await job.run_children()) == (["parent_undone"], [])
    assert await job.resumes()


async def test_restart_to_another_topic_marks_dead_grandchildren(job: Parent) -> None:
    await job.start()
    await job.await_children(1)
    await die_of_children(await job.take("c"), topic="other")
    assert await job.resumes()
    await job.children(1)
    await job.send("bury")
    await job.ask("/queue/redrive", topic="t", to="new", restart=True)
    assert await job.skipped("other") == await job.skipped("c") == ["parent_undone"]


async def test_wind_down_marks_old_children_if_the_restarting_node_fails(job: Parent) -> None:
    def fail() -> None:
        raise OutcomeUnknown(reason="Redis is busy")

    await job.start()
    await die_of_children(job)
    job.node.scripts.before["queue.undo_children"] = fail
    assert (await job.ask("/queue/redrive", topic="t", restart=True))["child_topics"] == ["c"]
    await job.advance()
    assert await job.skipped("c") == ["parent_undone"]


@pytest.mark.parametrize("dead_letter_topic", [None, "other"])
async def test_restart_of_a_whole_topic_skips_the_children_of_its_parents(
    job: Parent, dead_letter_topic: str | None
) -> None:
    await job.ask("/queue/settings", topic="t", dead_letter_topic=dead_letter_topic)
    await job.start()
    await die_of_children(job, 2, topic="t")
    await job.advance()
    assert await job.skipped(dead_letter_topic or "t", restart=True) == ["parent_dead"] * 2
    assert await job.resumes()
    assert (job.id, await job.run_children(topic="t")) == ("j", [])


async def test_restart_of_a_child_by_its_id_runs_it_although_its_parent_is_dead(job: Parent) -> None:
    await job.start()
    await die_of_children(job, topic="t")
    child_id = (await job.ask("/queue/export", topic="t"))["messages"][0]["id"]
    assert child_id.startswith("child-")
    assert (await job.skipped("t", ids=[child_id], restart=True), await job.run_children(topic="t")) == ([], [0])


async def test_restart_does_not_warn_of_children_that_have_succeeded(job: Parent) -> None:
    await job.start()
    await job.children(1)
    await job.run_children()
    await job.children(1)
    await job.send("bury")
    assert await job.ask("/queue/redrive", topic="t", restart=True) == {"redriven": 1, "left": 0}


async def test_rerun_reports_children_that_it_shares_with_a_copy_of_the_parent(job: Parent) -> None:
    await job.start()
    await job.await_children(2)
    await job.ask("/queue/import", topic="other", messages=(await job.ask("/queue/export", topic="t"))["messages"])
    response = await rerun(job, topic="other")
    assert (response["child_topics"], "A copy" in response["warning"]) == (["c"], True)
    assert await job.drain("c") == [0, 1]
    assert await job.resumes()

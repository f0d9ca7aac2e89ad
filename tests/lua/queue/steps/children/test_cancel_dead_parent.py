"""queue.cancel: what becomes of the children of a parent that is a dead letter."""

from typing import Any

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent

PLACES = pytest.mark.parametrize("dead_letter_topic", [None, "other"])


async def die_of_children(job: Parent, dead_letter_topic: str | None, **options: Any) -> dict[str, str]:
    """Returns where the parent is then. Both of its children are dead."""
    await job.ask("/queue/settings", topic="t", dead_letter_topic=dead_letter_topic)
    await job.start()
    await job.children(2, **options)
    await job.run_children(fails=True)
    await job.children(2, **options)
    await job.send("bury")
    await job.advance()
    if dead_letter_topic is None:
        return {"topic": "t", "id": "j"}
    (letter,) = (await job.ask("/queue/peek", topic=dead_letter_topic))["messages"]
    return {"topic": dead_letter_topic, "id": letter["id"]}


@PLACES
@pytest.mark.parametrize("options", [{}, {"return_failures": True}], ids=str)
async def test_cancel_of_dead_parent_cancels_redriven_child_and_names_topic_of_dead_one(
    job: Parent, dead_letter_topic: str | None, options: dict[str, Any]
) -> None:
    parent = await die_of_children(job, dead_letter_topic, **options)
    await job.ask("/queue/redrive", topic="c", max=1)
    response = await job.ask("/queue/cancel", **parent)
    assert (response["child_topics"], "'c'" in response["warning"]) == (["c"], True)
    assert await job.drain("c") == []
    assert (await job.skipped("c"), await job.drain("c")) == ([], [1])
    await job.advance(10 * MINUTE_MS)
    messages = job.node.queues.topics.get(parent["topic"]).queue_keys[0]
    assert job.node.link.ask("HKEYS", messages) == []


@PLACES
async def test_purge_of_dead_parent_leaves_redriven_children(job: Parent, dead_letter_topic: str | None) -> None:
    parent = await die_of_children(job, dead_letter_topic)
    await job.ask("/queue/redrive", topic="c")
    await job.ask("/queue/purge", topic=parent["topic"], ids=[parent["id"]])
    await job.advance(10 * MINUTE_MS)
    assert await job.drain("c") == [0, 1]


async def test_cancel_of_parent_that_died_while_waiting_cancels_its_children(job: Parent) -> None:
    await job.start()
    await job.children(2)
    await job.send("bury")
    await job.cancel("j")
    assert (await job.drain("c"), await job.leaves_nothing()) == ([], True)


@pytest.mark.parametrize("is_undone", [False, True])
async def test_cancel_of_dead_parent_does_not_warn_if_no_child_can_be_redriven(job: Parent, is_undone: bool) -> None:
    await job.start()
    if is_undone:
        await job.hold("refund")
    await job.children(1)
    await job.run_children(fails=is_undone)
    await job.children(1)
    await job.send("bury")
    assert await job.ask("/queue/cancel", topic="t", id="j") == {"cancelled": True, "state": "cancelled"}

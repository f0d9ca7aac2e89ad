"""An awaited cleanup publishes into a topic that waiting parents fill."""

from typing import Any

import pytest

from simpul_server.error_registry import TopicFull
from tests.lua.queue.steps.parent import Parent
from tests.lua.queue.steps.sagas.cleanup_waits import fail_child, is_waiting, start_cleanup


async def is_admitted(publisher: Parent, topic: str = "t", **fields: Any) -> bool:
    names = {"publisher_topic": publisher.delivery["topic"], "publisher_id": publisher.id}
    try:
        await publisher.ask("/queue/publish", topic=topic, **names, **(fields or {"data": "note"}))
    except TopicFull:
        return False
    return True


@pytest.mark.parametrize("levels_below", [0, 1])
@pytest.mark.parametrize("has_parent_ended", [False, True])
@pytest.mark.parametrize("options", [{}, {"key": "b", "coalesce": True}])
async def test_waiting_ancestor_lends_its_place_to_one_message_at_a_time(
    job: Parent, levels_below: int, has_parent_ended: bool, options: dict[str, Any]
) -> None:
    await job.ask("/queue/settings", topic="t", max_length=1)
    publisher = await start_cleanup(job, levels_below)
    await job.hold("second refund")
    await job.await_children(1)
    if has_parent_ended:
        await job.cancel("j")
    for _ in range(2):
        assert (await job.node.refusal("/queue/publish", topic="t", data=0)).code == "topic_full"
        assert await is_admitted(publisher, data="note", **options)
        assert not await is_admitted(publisher)
        assert await job.drain() == ["note"]


@pytest.mark.parametrize("do_others_wait", [False, True])
async def test_further_messages_get_only_the_places_of_waiting_jobs(job: Parent, do_others_wait: bool) -> None:
    await job.ask("/queue/settings", topic="t", max_length=3)
    cleanup = await start_cleanup(job)
    await job.await_children(1)
    for _ in range(2):
        await job.ask("/queue/publish", topic="t", data=0)
        if do_others_wait:
            await (await job.take("t")).await_children(1)
    assert await is_admitted(cleanup)
    assert await is_admitted(cleanup, messages=[{"data": 1, "delay_ms": 60_000}] * 2) == do_others_wait
    assert not await is_admitted(cleanup)


async def test_ancestor_in_a_subscription_lends_its_place(job: Parent) -> None:
    source = {"topic": "t", "subscription": "s"}
    await job.ask("/queue/subscribe", **source)
    await job.ask("/queue/settings", **source, max_length=1)
    await job.ask("/queue/publish", topic="t", data=0)
    job.delivery = {**source, "receipt": (await job.ask("/queue/consume", **source))["receipt"]}
    await fail_child(job)
    cleanup = await job.take("c")
    assert [await is_admitted(cleanup) for _ in range(2)] == [True, False]
    assert await is_waiting(job)


async def test_no_place_is_lent_to_a_child_or_a_cleanup_that_is_not_awaited(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", max_length=1)
    await job.start()
    await job.await_children(1)
    child = await job.take("c")
    assert not await is_admitted(child)
    await child.hold("release", key="own")
    await child.send("bury")
    assert not await is_admitted(await job.take("c"))


async def test_no_place_is_lent_in_a_topic_without_an_ancestor(job: Parent) -> None:
    await job.ask("/queue/settings", topic="other", max_length=1)
    cleanup = await start_cleanup(job)
    assert [await is_admitted(cleanup, "other") for _ in range(2)] == [True, False]


async def test_max_length_can_be_declared_again_while_a_place_is_lent(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", max_length=1)
    assert await is_admitted(await start_cleanup(job))
    changed = await job.ask("/queue/settings", topic="t", max_length=1, saga_wait="never")
    assert changed["settings"]["saga_wait"] == "never"

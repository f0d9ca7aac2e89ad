"""Listing and retrying schedules reads and sends no more than it needs."""

import re
from typing import Any

import pytest

from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.duties.schedules import DUE_MAX, FireSchedules
from tests.harness.direct_node import DirectNode

DAY_MS = 86_400_000
FAR_MS = 4_000_000_000_000
SEVERAL_PAGES = 2 * DUE_MAX + 1


async def add_due(node: DirectNode, name: str, days_ago: int = 1, topic: str = "t", **options: Any) -> None:
    """Add a daily schedule whose last tick was half a day ago, and that has missed so many ticks."""
    seconds, _ = node.link.ask("TIME")
    tick = int(seconds) * 1000 - days_ago * DAY_MS + DAY_MS // 2
    await node.ask("/queue/schedule", topic=topic, name=name, data=1, every_ms=DAY_MS, starts_at_ms=tick, **options)
    node.link.ask("ZADD", node.keys.partition_of(topic.encode()).timetable, tick, f"{topic}\0{name}")


@pytest.fixture
def duty(node: DirectNode) -> FireSchedules:
    return FireSchedules(node.scripts, node.queues.topics, node.queues.fan_out, node.queues.rates)


async def publishes_of_one_pass(node: DirectNode, duty: FireSchedules) -> int:
    node.scripts.calls.clear()
    delay_s: float | None = 0
    while delay_s == 0:
        delay_s = await duty.work(node.keys.partition_of(b"t"), DutyAssignment(1, "n1"))
    return node.scripts.calls.count("queue.publish_scheduled")


@pytest.mark.parametrize("cause", ["full", "paused"])
async def test_topic_that_refuses_a_tick_is_tried_once_in_each_pass(
    node: DirectNode, duty: FireSchedules, cause: str
) -> None:
    await node.ask("/queue/publish", topic="t", data=1)
    await node.ask("/queue/settings", topic="t", max_length=1 if cause == "full" else 1000)
    await node.ask("/queue/pause", topic="t", publish=cause == "paused", consume=False)
    for number in range(SEVERAL_PAGES):
        await add_due(node, f"s{number}")
    assert [await publishes_of_one_pass(node, duty) for _ in range(2)] == [1, 1]

    await node.ask("/queue/settings", topic="t", max_length=1000)
    await node.ask("/queue/pause", topic="t", publish=False, consume=False)
    assert [await publishes_of_one_pass(node, duty) for _ in range(2)] == [SEVERAL_PAGES, 0]


async def test_full_topic_holds_back_no_schedule_that_needs_no_room_in_it(
    node: DirectNode, duty: FireSchedules
) -> None:
    partition = node.keys.partition_of(b"t")
    names = (f"t{number}" for number in range(10_000))
    neighbour = next(name for name in names if node.keys.partition_of(name.encode()) is partition)
    await node.ask("/queue/settings", topic="t", max_length=1)
    await add_due(node, "coalescing", coalesce=True)
    await node.ask("/queue/run-schedule", topic="t", name="coalescing")
    await add_due(node, "refused", days_ago=2)
    await add_due(node, "skipping", missed="skip")
    await add_due(node, "elsewhere", topic=neighbour)
    await publishes_of_one_pass(node, duty)
    seconds, _ = node.link.ask("TIME")
    due = node.link.ask("ZRANGEBYSCORE", partition.timetable, 0, int(seconds) * 1000)
    assert set(due) - {b""} == {b"t\0refused"}


@pytest.mark.parametrize(("topic_step_ms", "name_step_ms"), [(1, 100), (-100, 1), (0, 0)])
async def test_next_schedules_reads_only_the_definitions_that_it_shows(
    node: DirectNode, topic_step_ms: int, name_step_ms: int
) -> None:
    schedules = [
        (FAR_MS + topic * topic_step_ms + name * name_step_ms, f"t{topic}", f"s{name}")
        for topic in range(6)
        for name in range(15)
    ]
    for tick, topic, name in schedules:
        await node.ask("/queue/schedule", topic=topic, name=name, data=1, every_ms=DAY_MS, starts_at_ms=tick)
    node.link.ask("CONFIG", "RESETSTAT")
    page = await node.ask("/schedules/next", limit=20)
    shown = [(row["schedule"]["next_ms"], row["topic"], row["schedule"]["name"]) for row in page["schedules"]]
    assert (shown, page["more"]) == (sorted(schedules)[:20], True)
    assert re.findall(rb"cmdstat_hget:calls=(\d+)", node.link.ask("INFO", "commandstats")) == [b"20"]


async def test_schedule_that_is_removed_while_it_is_listed_is_left_out(node: DirectNode) -> None:
    async def remove() -> None:
        await node.ask("/queue/unschedule", topic="t", name="a")

    await add_due(node, "a")
    node.scripts.before["queue.find_schedules"] = remove
    assert await node.ask("/schedules/next") == {"schedules": [], "more": False}

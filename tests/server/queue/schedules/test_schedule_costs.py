"""Listing and retrying schedules reads and sends no more than it needs."""

import re
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.duties import schedules as schedule_duty
from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.duties.schedules import DUE_MAX, STAYS_FULL_S, FireSchedules
from tests.harness.in_process.direct_node import DirectNode

DAY_MS = 86_400_000
FAR_MS = 4_000_000_000_000
SEVERAL_PAGES = 2 * DUE_MAX + 1


async def add_due(direct_node: DirectNode, name: str, days_ago: int = 1, topic: str = "t", **options: Any) -> None:
    """Add a daily schedule whose last tick was half a day ago, and that has missed so many ticks."""
    seconds, _ = direct_node.link.ask("TIME")
    tick = int(seconds) * 1000 - days_ago * DAY_MS + DAY_MS // 2
    await direct_node.ask(
        "/queue/schedule", topic=topic, name=name, data=1, every_ms=DAY_MS, starts_at_ms=tick, **options
    )
    direct_node.link.ask("ZADD", direct_node.keys.partition_of(topic.encode()).timetable, tick, f"{topic}\0{name}")


@pytest.fixture
def duty(direct_node: DirectNode) -> FireSchedules:
    return FireSchedules(
        direct_node.scripts, direct_node.queues.topics, direct_node.queues.publisher, direct_node.queues.rates
    )


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    clock = SimpleNamespace(now_s=0.0)
    monkeypatch.setattr(schedule_duty, "steady_s", lambda: clock.now_s)
    return clock


async def publishes_of_one_pass(direct_node: DirectNode, duty: FireSchedules) -> int:
    direct_node.scripts.calls.clear()
    delay_s: float | None = 0
    while delay_s == 0:
        delay_s = await duty.work(direct_node.keys.partition_of(b"t"), DutyAssignment(1, "n1"))
    return direct_node.scripts.calls.count("queue.publish_scheduled")


@pytest.mark.parametrize("cause", ["full", "paused"])
async def test_topic_that_is_paused_or_stays_full_is_tried_once_in_each_pass(
    direct_node: DirectNode, duty: FireSchedules, clock: SimpleNamespace, cause: str
) -> None:
    await direct_node.ask("/queue/publish", topic="t", data=1)
    await direct_node.ask("/queue/settings", topic="t", max_length=1 if cause == "full" else 1000)
    await direct_node.ask("/queue/pause", topic="t", publish=cause == "paused", consume=False)
    for number in range(SEVERAL_PAGES):
        await add_due(direct_node, f"s{number}")
    assert await publishes_of_one_pass(direct_node, duty) == (SEVERAL_PAGES if cause == "full" else 1)
    clock.now_s += STAYS_FULL_S
    assert [await publishes_of_one_pass(direct_node, duty) for _ in range(2)] == [1, 1]

    await direct_node.ask("/queue/settings", topic="t", max_length=1000)
    await direct_node.ask("/queue/pause", topic="t", publish=False, consume=False)
    assert [await publishes_of_one_pass(direct_node, duty) for _ in range(2)] == [SEVERAL_PAGES, 0]


async def test_full_topic_that_is_being_drained_is_tried_for_every_schedule(
    direct_node: DirectNode, duty: FireSchedules, clock: SimpleNamespace
) -> None:
    await direct_node.ask("/queue/settings", topic="t", max_length=1)
    for number in range(SEVERAL_PAGES):
        await add_due(direct_node, f"s{number}")
    for accepted in range(3):
        assert await publishes_of_one_pass(direct_node, duty) == SEVERAL_PAGES - accepted
        clock.now_s += STAYS_FULL_S - 1
        assert await publishes_of_one_pass(direct_node, duty) == SEVERAL_PAGES - accepted - 1
        (message,) = (await direct_node.ask("/queue/consume", topic="t", max=10))["messages"]
        await direct_node.ask("/queue/ack", topic="t", receipt=message["receipt"])


async def test_full_topic_holds_back_no_schedule_that_needs_no_room_in_it(
    direct_node: DirectNode, duty: FireSchedules, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(schedule_duty, "STAYS_FULL_S", 0)
    partition = direct_node.keys.partition_of(b"t")
    names = (f"t{number}" for number in range(10_000))
    neighbour = next(name for name in names if direct_node.keys.partition_of(name.encode()) is partition)
    await direct_node.ask("/queue/settings", topic="t", max_length=1)
    await add_due(direct_node, "coalescing", coalesce=True)
    await direct_node.ask("/queue/run-schedule", topic="t", name="coalescing")
    await add_due(direct_node, "refused", days_ago=2)
    await add_due(direct_node, "skipping", missed="skip")
    await add_due(direct_node, "elsewhere", topic=neighbour)
    await publishes_of_one_pass(direct_node, duty)
    seconds, _ = direct_node.link.ask("TIME")
    due = direct_node.link.ask("ZRANGEBYSCORE", partition.timetable, 0, int(seconds) * 1000)
    assert set(due) - {b""} == {b"t\0refused"}


@pytest.mark.parametrize(("topic_step_ms", "name_step_ms"), [(1, 100), (-100, 1), (0, 0)])
async def test_next_schedules_reads_only_the_definitions_that_it_shows(
    direct_node: DirectNode, topic_step_ms: int, name_step_ms: int
) -> None:
    schedules = [
        (FAR_MS + topic * topic_step_ms + name * name_step_ms, f"t{topic}", f"s{name}")
        for topic in range(6)
        for name in range(15)
    ]
    for tick, topic, name in schedules:
        await direct_node.ask("/queue/schedule", topic=topic, name=name, data=1, every_ms=DAY_MS, starts_at_ms=tick)
    direct_node.link.ask("CONFIG", "RESETSTAT")
    page = await direct_node.ask("/schedules/next", limit=20)
    shown = [(row["schedule"]["next_ms"], row["topic"], row["schedule"]["name"]) for row in page["schedules"]]
    assert (shown, page["more"]) == (sorted(schedules)[:20], True)
    assert re.findall(rb"cmdstat_hget:calls=(\d+)", direct_node.link.ask("INFO", "commandstats")) == [b"20"]


async def test_schedule_that_is_removed_while_it_is_listed_is_left_out(direct_node: DirectNode) -> None:
    async def remove() -> None:
        await direct_node.ask("/queue/unschedule", topic="t", name="a")

    await add_due(direct_node, "a")
    direct_node.scripts.before["queue.find_schedules"] = remove
    assert await direct_node.ask("/schedules/next") == {"schedules": [], "more": False}

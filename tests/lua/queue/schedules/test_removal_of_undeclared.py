"""Heartbeats remove the schedule of a task when its workers have not declared it for ten minutes."""

from collections.abc import AsyncIterator, Callable
from typing import Any

import pytest
from simpul.tasks.task_mark import TASK_MARK

from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.lua.stepped_redis import SteppedRedis
from tests.simulator.redis import determinism

STEP_S = 12
"""Less than the time for which a heartbeat lists a worker."""
NEW, DECLARING, OTHER, SILENT = {"unscheduled": ["report"]}, {"scheduled": ["report"]}, {"unscheduled": ["mail"]}, None
Workers = dict[str, dict[str, list[str]] | None]

CASES: dict[str, tuple[Callable[[int], Workers], int | None]] = {
    "undeclared": (lambda _: {"a": NEW}, 10),
    "beside a worker of other tasks": (lambda _: {"a": NEW, "b": OTHER}, 10),
    "workers that are replaced often": (lambda minute: {f"a{minute // 3}": NEW}, 10),
    "the old worker stops later": (lambda minute: {"a": NEW} | ({"b": DECLARING} if minute < 3 else {}), 13),
    "a worker has just started": (lambda minute: {"a" if minute < 10 else "b": NEW}, 11),
    "declared": (lambda _: {"a": NEW, "b": DECLARING}, None),
    "a declaring worker comes and goes": (lambda minute: {"a": NEW} | ({"b": DECLARING} if minute == 7 else {}), None),
    "a worker does not report": (lambda _: {"a": NEW, "b": SILENT}, None),
    "no worker has the task": (lambda _: {"a": OTHER}, None),
    "no worker for a while": (lambda minute: {} if 1 <= minute < 9 else {"a": NEW}, None),
    "set by hand": (lambda _: {"a": NEW}, None),
    "subscribed": (lambda _: {"a": NEW}, None),
    "stored again": (lambda _: {"a": NEW}, None),
    "arguments set by hand": (lambda _: {"a": NEW}, None),
    "key set by hand": (lambda _: {"a": NEW}, None),
}
"""By the name of a topic: its workers in each minute, and the minute in which its schedule goes."""
FIELDS: dict[str, dict[str, Any]] = {
    "set by hand": {"headers": None},
    "arguments set by hand": {"data": {"task": "report", "args": [7]}},
    "key set by hand": {"key": "ada"},
}


@pytest.fixture
async def node(any_server: SteppedRedis) -> AsyncIterator[DirectNode]:
    if reason := determinism.skip_reason():
        pytest.skip(reason)
    any_server.reset_clock()
    begun = await DirectNode(DirectLink(any_server.port)).begin()
    yield begun
    begun.subscriber.close()
    begun.link.close()


async def schedule(node: DirectNode, topic: str) -> None:
    fields = {"data": {"task": "report", "args": [], "kwargs": {}}, "headers": TASK_MARK} | FIELDS.get(topic, {})
    await node.ask("/queue/schedule", topic=topic, name="report", cron="@yearly", **fields)


async def beat(node: DirectNode, topic: str, workers: Workers) -> None:
    for consumer, tasks in workers.items():
        report: dict[str, Any] = {} if tasks is None else {"registered_tasks": [{"topic": topic, **tasks}]}
        await node.ask("/queue/heartbeat", consumer=consumer, topics=[topic], **report)


async def test_schedule_goes_only_after_ten_minutes_in_which_no_worker_declares_it(
    node: DirectNode, any_server: SteppedRedis
) -> None:
    await node.ask("/queue/subscribe", topic="subscribed", subscription="mail")
    for topic in CASES:
        await schedule(node, topic)
    removed_in: dict[str, int | None] = dict.fromkeys(CASES)
    for minute in range(15):
        if minute == 7:
            await schedule(node, "stored again")
        for _ in range(60 // STEP_S):
            for topic, (workers_in, _) in CASES.items():
                await beat(node, topic, workers_in(minute))
            any_server.advance_us(STEP_S * 1_000_000)
        for topic in CASES:
            if removed_in[topic] is None and not (await node.ask("/schedules", topic=topic))["schedules"]:
                removed_in[topic] = minute
    assert removed_in == {topic: minute for topic, (_, minute) in CASES.items()}

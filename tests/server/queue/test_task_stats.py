"""Statistics by task: reports in heartbeats, the tables and the counters."""

from typing import Any
from unittest.mock import Mock

import msgspec
import pytest

from simpul_server.queue.task_stats import counters, dead_tasks, list_tasks
from simpul_server.queue.task_stats.reports import TaskReport
from tests.harness.clients.task_stats import heartbeat
from tests.harness.in_process.direct_node import DirectNode


async def table(node: DirectNode, *columns: str, **query: Any) -> dict[str, list[Any]]:
    rows = (await node.ask("/tasks", topic="t", **query))["tasks"]
    return {row["task"]: [row[column] for column in columns] for row in rows}


def attempts(found: counters.TaskCounters) -> dict[str, float]:
    samples = next(found.collect()).samples
    return {sample.labels["task"]: sample.value for sample in samples if sample.labels["outcome"] == "done"}


async def bury(node: DirectNode, *payloads: Any, topic: str = "t") -> None:
    for data in payloads:
        await node.ask("/queue/publish", topic=topic, data=data)
        await node.ask("/queue/bury", topic=topic, receipt=(await node.ask("/queue/consume", topic=topic))["receipt"])


async def test_reports_of_workers_add_up_and_a_retry_counts_once(direct_node: DirectNode) -> None:
    direct_node.queues.task_counters.series_max = 1
    fast = heartbeat({"task": "ship", "done": 94, "run_times": [{"mean_ms": 20, "count": 94}]})
    slow = heartbeat({"task": "ship", "done": 1, "failed": 5, "run_times": [{"mean_ms": 900.5, "count": 6}]})
    for request in (fast, slow, fast, slow | {"leaving": True}, slow):
        await direct_node.ask("/queue/heartbeat", **request)
    for minutes in (15, 1440):
        assert await table(direct_node, "done", "failed", "median_ms", "p95_ms", minutes=minutes) == {
            "ship": [95, 5, 20, 900.5]
        }
    assert attempts(direct_node.queues.task_counters) == {"ship": 95}


async def test_task_names_are_any_text_and_their_number_is_bounded(direct_node: DirectNode) -> None:
    names = ["", "1", 'Zoë\0\n"<b>', *map("task-{}".format, range(197))]
    for some in (names[:100], names[100:]):
        await direct_node.ask("/queue/heartbeat", **heartbeat(*({"task": name, "done": 1} for name in some)))
    assert await table(direct_node, "done") == {name: [1] for name in names[:100]} | {"(other)": [100]}
    await bury(direct_node, {"task": "only dead"})
    found = await table(direct_node, "done")
    assert (len(found), found["(other)"]) == (101, [101])


async def test_report_about_a_topic_outside_the_checked_scopes_is_refused(direct_node: DirectNode) -> None:
    request = heartbeat({"task": "ship"}) | {"topics": ["own"]}
    assert (await direct_node.refusal("/queue/heartbeat", **request)).code == "field_invalid"


async def is_exact(node: DirectNode) -> bool:
    return bool((await node.ask("/tasks", topic="t"))["dead_is_exact"])


async def test_dead_letters_count_by_task_without_a_report(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    celery = {"headers": {"task": "celery"}, "body": "", "properties": {}}
    no_jobs = 1, {"task": 2}, {"task": "call the doctor", "user": 7}, {"headers": {"task": "private"}}
    await bury(direct_node, {"task": "ship"}, {"args": [], "task": "ship"}, celery, *no_jobs)
    assert await table(direct_node, "dead", "median_ms") == {"ship": [2, None], "celery": [1, None], "": [4, None]}
    assert await is_exact(direct_node)
    monkeypatch.setattr(dead_tasks, "EXAMINED_MAX", 1)
    await bury(direct_node, {"task": "newest"})
    assert (await table(direct_node, "dead"), await is_exact(direct_node)) == ({"newest": [1], "(other)": [7]}, False)
    await direct_node.ask("/queue/purge", topic="t", state="dead")
    assert await table(direct_node) == {}


async def test_dead_letters_are_read_again_only_after_a_change(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dead_tasks, "TRUSTED_S", 0)
    monkeypatch.setattr(dead_tasks, "_task_of", task_of := Mock(wraps=dead_tasks._task_of))
    await bury(direct_node, {"task": "first"})
    assert await table(direct_node) == await table(direct_node) == {"first": []}
    assert task_of.call_count == 1
    await direct_node.ask("/queue/purge", topic="t", state="dead")
    await bury(direct_node, {"task": "second"})
    assert await table(direct_node) == {"second": []}


async def test_letters_in_a_shared_dead_letter_topic_count_where_they_died(direct_node: DirectNode) -> None:
    for topic in ("other", "t", "t"):
        await direct_node.ask("/queue/settings", topic=topic, dead_letter_topic="graves")
        await bury(direct_node, {"task": "ship"}, topic=topic)
        await direct_node.queues.moves.send_dead(direct_node.queues.topics.get(topic), "graves")
    assert (await table(direct_node, "dead"), await is_exact(direct_node)) == ({"ship": [2]}, True)
    hidden = await direct_node.ask("/tasks", Mock(**{"access.allows": lambda _, name: name == "t"}), topic="t")
    assert (hidden["tasks"], hidden["dead_is_exact"]) == ([], False)
    await direct_node.ask("/queue/consume", topic="graves", max=2, visibility_ms=3_600_000)
    assert (await table(direct_node, "dead"), await is_exact(direct_node)) == ({"ship": [1]}, False)


async def test_task_is_failing_while_most_attempts_fail(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    tasks = {"task": "ship", "done": 25, "failed": 50}, {"task": "rare", "failed": 4}, {"task": "mail", "done": 900}
    await direct_node.ask("/queue/heartbeat", **heartbeat(*tasks))
    failing = {"topic": "t", "subscription": None, **tasks[0]}
    assert await direct_node.ask("/tasks/failing") == {"tasks": [failing], "more": False, "misfits": []}
    await direct_node.ask("/queue/heartbeat", **heartbeat({"task": "ship", "done": 25}))
    assert (await direct_node.ask("/tasks/failing"))["tasks"] == []
    monkeypatch.setattr(list_tasks, "FAILING_MAX", 1)
    await direct_node.ask("/queue/heartbeat", **heartbeat(*tasks, topic="second"))
    assert (await direct_node.ask("/tasks/failing"))["more"]


@pytest.mark.parametrize(
    ("done", "failed", "timed_runs", "is_failing"),
    [
        pytest.param(0, 27, [100, 59], False, id="mostly suspended"),
        pytest.param(0, 27, [27, 27], False, id="half of the runs"),
        pytest.param(0, 27, [27, 26], True, id="most runs"),
        pytest.param(0, 27, [], True, id="no run times"),
        pytest.param(30, 27, [5], False, id="run times of only some workers"),
    ],
)
async def test_suspended_and_postponed_runs_count_against_a_failing_task(
    direct_node: DirectNode, done: int, failed: int, timed_runs: list[int], is_failing: bool
) -> None:
    run_times = [{"mean_ms": 10**power, "count": count} for power, count in enumerate(timed_runs)]
    runs = {"task": "ship", "done": done, "failed": failed, "run_times": run_times}
    await direct_node.ask("/queue/heartbeat", **heartbeat(runs))
    assert bool((await direct_node.ask("/tasks/failing"))["tasks"]) == is_failing


def test_task_series_are_bounded_and_expire(monkeypatch: pytest.MonkeyPatch) -> None:
    found, now = counters.TaskCounters(), 0.0
    found.series_max = 1
    monkeypatch.setattr(counters, "steady_s", lambda: now)

    def add(task: str) -> dict[str, float]:
        found.add(msgspec.convert(heartbeat({"task": task, "done": 1})["task_reports"][0], TaskReport), None)
        return attempts(found)

    add("first")
    assert add("second") == {"first": 1, "(other)": 1}
    now += counters.KEPT_WHEN_FULL_S + 1
    assert add("second") == {"second": 1}
    now += counters.KEPT_S + 1
    assert attempts(found) == {}


async def test_heartbeat_returns_cancellations_when_its_report_cannot_be_stored(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="t", id="job", data=1)
    await direct_node.ask("/queue/consume", topic="t", consumer="w")
    await direct_node.ask("/queue/cancel", topic="t", id="job")
    await direct_node.link.execute("CONFIG", "SET", "maxmemory", "1")
    try:
        response = await direct_node.ask("/queue/heartbeat", **heartbeat({"task": "ship", "done": 1}))
    finally:
        await direct_node.link.execute("CONFIG", "SET", "maxmemory", "0")
    assert (response["cancelling"], await table(direct_node)) == ([{"topic": "t", "id": "job"}], {})


async def test_removed_subscription_and_topic_lose_their_own_counts(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/subscribe", topic="t", subscription="s")
    await direct_node.ask("/queue/heartbeat", **heartbeat({"task": "own", "failed": 5}))
    await direct_node.ask("/queue/heartbeat", **heartbeat({"task": "copy", "failed": 5}), subscription="s")
    assert await table(direct_node, subscription="s") == {"copy": []}
    await direct_node.ask("/queue/unsubscribe", topic="t", subscription="s")
    assert [row["task"] for row in (await direct_node.ask("/tasks/failing"))["tasks"]] == ["own"]
    await direct_node.ask("/queue/delete", topic="t")
    assert (await table(direct_node), (await direct_node.ask("/tasks/failing"))["tasks"]) == ({}, [])

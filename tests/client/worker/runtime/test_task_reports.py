"""What workers report about their tasks."""

import asyncio
import os
import subprocess
import sys
from typing import Any
from unittest.mock import Mock

import pytest
from simpul import AsyncSimpul, Reject, Retry, Simpul, SimpulError, current_job
from simpul.error import NoAnswer
from simpul.errors import FieldUnknown
from simpul.transport.call import Call, Reply
from simpul.worker.reporting import heartbeat
from simpul.worker.reporting.task_reports import TaskReports

from tests.client.worker.running import until, workers_of
from tests.harness.clients.task_stats import table
from tests.harness.support import DEADLINE_S, ROOT, NewName, NodeProcess, wait_until

OUTCOMES = {
    "done": (1, 0, 0),
    "flaky": (1, 1, 0),
    "rejected": (0, 1, 1),
    "postponed": (0, 0, 0),
    "asleep": (0, 0, 0),
    "backoff": (0, 1, 0),
    "nested backoff": (0, 1, 0),
    "recovered": (0, 0, 0),
}
"""Done, failed and dead, after one job of each task."""


@pytest.fixture(autouse=True)
def _patient_last_heartbeat(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(heartbeat, "RELEASE_TIMEOUT_S", DEADLINE_S)


def act(task: str) -> None:
    job = current_job()
    if task == "flaky" and job.attempt == 1:
        raise Retry(0)
    if task == "rejected":
        raise Reject
    if task == "postponed":
        raise Retry(3600, count_attempt=False)
    carrier = Mock(side_effect=[OSError("the carrier is down"), None])
    if task == "backoff":
        job.retrying(backoff=3600).step("ship", carrier)
    if task == "nested backoff":
        job.retrying(backoff=3600).step("ship", lambda: carrier(job.step("label", int)))
    if task == "recovered":
        job.retrying(backoff=0).step("ship", carrier)
    if task in ("asleep", "recovered"):
        job.sleep("nap", 3600)


def program() -> Simpul:
    sp = Simpul()
    for task in OUTCOMES:
        sp.task(os.environ["TOPIC"], name=task)(act)
    return sp


def is_idle(sp: Simpul, topic: str) -> bool:
    status = sp.topic(topic).status()
    return not status.ready and not status.inflight


async def test_stopped_worker_has_reported_each_outcome(sp: Simpul, nodes: list[NodeProcess], name: NewName) -> None:
    topic, plain = name(), sp.topic(name())
    for task in OUTCOMES:
        sp.task(topic, name=task)(act).enqueue(task)
    plain.worker()(lambda message: message.ack() if message.data else message.bury("by itself"))
    plain.publish_many([True, False])
    async with workers_of(sp):
        await until(lambda: is_idle(sp, topic) and is_idle(sp, plain.name), "all jobs to run")
    assert [table(node, topic) for node in nodes] == [OUTCOMES] * len(nodes)
    assert table(nodes[0], plain.name) == {"": (1, 1, 1)}


async def test_backoffs_beside_a_wait_count_once_and_not_again_when_a_signal_wakes_the_job(
    asp: AsyncSimpul, sp: Simpul, nodes: list[NodeProcess], name: NewName
) -> None:
    topic = name()

    async def fail() -> None:
        raise OSError("the carrier is down")

    @asp.task(topic, name="ship")
    async def ship() -> None:
        job = current_job()
        steps = job.retrying(backoff=3600)
        await asyncio.gather(steps.astep("a", fail), steps.astep("b", fail), job.await_signal("paid"))

    job = await ship.enqueue()
    async with workers_of(asp):
        await until(lambda: is_idle(sp, topic), "the first run")
        await job.signal("paid")
        await until(lambda: is_idle(sp, topic), "the second run")
    assert table(nodes[0], topic) == {"ship": (0, 1, 0)}


@pytest.mark.slow
def test_child_processes_report_each_outcome(sp: Simpul, nodes: list[NodeProcess], name: NewName) -> None:
    topic = name()
    sp.topic(topic).publish_many([{"task": task, "args": [task]} for task in OUTCOMES])
    command = [sys.executable, "-m", "simpul", "worker", "tests.client.worker.runtime.test_task_reports:program"]
    env = os.environ | {"TOPIC": topic, "SIMPUL_URL": nodes[0].url}
    with subprocess.Popen([*command, "--processes", "1"], cwd=ROOT, env=env) as worker:
        try:
            wait_until(lambda: table(nodes[0], topic) == OUTCOMES, "the report")
        finally:
            worker.terminate()
    assert table(nodes[0], topic) == OUTCOMES


class FirewallRefusal(NoAnswer):
    status = 406


@pytest.mark.parametrize("error", [NoAnswer, FieldUnknown, FirewallRefusal])
async def test_lost_or_refused_report_costs_no_cancellation_and_counts_at_most_once(
    asp: AsyncSimpul, nodes: list[NodeProcess], name: NewName, monkeypatch: pytest.MonkeyPatch, error: type[SimpulError]
) -> None:
    topic, send = asp.topic(name(), visibility=3600), asp._call
    has_failed, is_running, is_cancelled = asyncio.Event(), asyncio.Event(), asyncio.Event()

    async def failing(call: Call, **options: Any) -> Reply:
        if b"task_reports" not in call.body or (error is NoAnswer and has_failed.is_set()):
            return await send(call, **options)
        if error is NoAnswer:
            await send(call, **options)
        has_failed.set()
        raise error

    @asp.task(topic, name="wait")
    async def wait(seconds: float) -> None:
        if seconds:
            is_running.set()
            try:
                await asyncio.sleep(seconds)
            finally:
                is_cancelled.set()

    for constant in ("REPORT_EVERY_S", "_WAIT_S", "_SHORT_WAIT_S", "_PAUSE_S"):
        monkeypatch.setattr(heartbeat, constant, 0.01)
    monkeypatch.setattr(asp, "_call", failing)
    async with workers_of(asp), asyncio.timeout(DEADLINE_S):
        await wait.enqueue(0)
        job = await wait.enqueue(3600)
        await asyncio.gather(has_failed.wait(), is_running.wait())
        await job.cancel()
        await is_cancelled.wait()
    assert table(nodes[0], topic.name) == ({"wait": (1, 0, 0)} if error is NoAnswer else {})


def test_report_is_bounded_in_names_and_groups_and_keeps_the_total_time() -> None:
    reports = TaskReports()
    for ms in range(2_500):
        reports.add("t", "\ud800" + "x" * 300, "done", ms / 1000)
        reports.add("t", str(ms), "failed", 0.0)
    (report,) = reports.to_send()
    first, last, groups = report.tasks[0], report.tasks[-1], report.tasks[0].run_times or []
    assert (len(report.tasks), first.task, last.task, last.failed) == (101, "?" + "x" * 199, "(other)", 2_401)
    assert len(groups) < 40
    assert sum(group.count * group.mean_ms for group in groups) == pytest.approx(sum(range(2_500)))
    reports.add("t", "later", "done", 1.0)
    assert reports.to_send() == [report]
    assert [sent.sequence for sent in reports.to_send(is_last=True)] == [1, 2]

"""`result()` warns if nobody works on the topic of its job."""

import asyncio
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import pytest
from simpul import AsyncSimpul, Job, JobCancelled, NoAnswer, Simpul
from simpul.errors import ScopeMissing
from simpul.tasks import jobs, worker_check
from simpul.tasks.worker_check import WorkerCheck
from simpul.transport.call import Call, Flow, Reply
from simpul.transport.retry_policy import Exchange

from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

WARNING = "has no worker"


@pytest.fixture
def topic(name: Callable[[], str]) -> str:
    return name()


@pytest.fixture(autouse=True)
def checked(monkeypatch: pytest.MonkeyPatch) -> threading.Event:
    """Set when a check has ended without an error."""
    event, run = threading.Event(), WorkerCheck.after_poll

    def run_and_notify(check: WorkerCheck, state: str) -> Flow[None]:
        yield from run(check, state)
        if check._is_due:
            event.set()

    monkeypatch.setattr(worker_check, "CHECK_AFTER_S", 0.01)
    monkeypatch.setattr(WorkerCheck, "after_poll", run_and_notify)
    return event


@contextmanager
def waiting_for(job: Job[Any]) -> Iterator[None]:
    """The wait must outlast the block, and still get the job's outcome."""
    with ThreadPoolExecutor() as pool:
        wait = pool.submit(job.result)
        try:
            yield
        finally:
            job.cancel()
        assert isinstance(wait.exception(DEADLINE_S), JobCancelled)


async def test_many_waits_without_a_worker_warn_once(
    asp: AsyncSimpul, topic: str, caplog: pytest.LogCaptureFixture
) -> None:
    job = await asp.enqueue(topic, "work", keep=600)
    waits = asyncio.gather(*(job.result() for _ in range(5)))
    await asyncio.to_thread(wait_until, lambda: WARNING in caplog.text, "the warning")
    (message,) = await asp.topic(topic).consume()
    await message.ack(result=7)
    assert await waits == [7] * 5
    assert caplog.text.count(WARNING) == 1


def test_wait_without_a_worker_warns_only_once_the_job_is_ready(
    sp: Simpul, topic: str, checked: threading.Event, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(jobs, "CONSUME_WAIT_S_MAX", 0.05)
    first, second = (sp.enqueue(topic, "work", keep=600, key="k") for _ in range(2))
    with waiting_for(second):
        assert checked.wait(DEADLINE_S)
        assert WARNING not in caplog.text
        first.cancel()
        wait_until(lambda: f"Job {second.id} is ready, but its topic {topic} {WARNING}" in caplog.text, "the warning")


@pytest.mark.parametrize("has_heartbeat", [True, False])
def test_wait_behind_a_busy_worker_does_not_warn(
    *,
    sp: Simpul,
    topic: str,
    nodes: list[NodeProcess],
    checked: threading.Event,
    caplog: pytest.LogCaptureFixture,
    has_heartbeat: bool,
) -> None:
    sp.enqueue(topic, "work")
    if has_heartbeat:
        nodes[0].ok("/queue/heartbeat", consumer=f"busy-beside-{topic}", topics=[topic])
    else:
        sp.topic(topic).consume(visibility=600)
    with waiting_for(sp.enqueue(topic, "work", keep=600)):
        assert checked.wait(DEADLINE_S)
    assert WARNING not in caplog.text
    nodes[0].ok("/queue/heartbeat", consumer=f"busy-beside-{topic}", topics=[topic], leaving=True)


@pytest.mark.parametrize("fault", ["refusal", "page", "timeout"])
def test_failing_check_does_not_affect_the_wait(
    *,
    sp: Simpul,
    topic: str,
    checked: threading.Event,
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
    fault: str,
) -> None:
    send, requested = sp._send, threading.Event()

    def send_with_fault(call: Call, *rest: Any) -> Reply:
        if not call.path.startswith("/workers"):
            return send(call, *rest)
        requested.set()
        if fault == "page":
            return Reply(b"<html>", 0, is_repeat=False)
        assert call.is_optional
        raise NoAnswer if fault == "timeout" else ScopeMissing

    monkeypatch.setattr(sp, "_send", send_with_fault)
    with waiting_for(sp.enqueue(topic, "work", keep=600)):
        assert requested.wait(DEADLINE_S)
    assert checked.wait(DEADLINE_S)
    assert WARNING not in caplog.text


def test_poll_that_is_shortened_for_the_check_outlasts_the_same_outage(sp: Simpul, topic: str) -> None:
    source = sp.topic(topic)
    poll = next(jobs.finding(source, "id", 45, WorkerCheck(source, "id")))
    assert isinstance(poll, Call)
    assert poll.waits_s < 1
    assert Exchange(sp._nodes, poll, 10).patience_s == pytest.approx(45 + 10)


def test_wait_for_a_result_leaves_no_thread_that_a_fork_would_warn_of(sp: Simpul, topic: str) -> None:
    job = sp.enqueue(topic, "work", keep=600)
    job.cancel()
    before = set(threading.enumerate())
    with pytest.raises(JobCancelled):
        job.result()
    assert {thread.name for thread in set(threading.enumerate()) - before} <= {"simpul-nodes"}

"""The stop timeout of `running_workers`, which must never end the program that hosts the workers."""

import asyncio
import threading

import pytest
from simpul import current_job

from tests.client.worker.running import until
from tests.harness.support import DEADLINE_S, wait_until

AWAITED = "cannot be stopped, so the end of running_workers() waits"


@pytest.fixture
def topic(sp, name):
    topic = sp.topic(name(), max_deliveries=1, keep=600)
    topic.publish(1, id="job")
    return topic


@pytest.fixture
def quick_unwind(monkeypatch):
    monkeypatch.setattr("simpul.worker.stopping.stop_timeout.UNWIND_S", 0.05)


async def test_async_job_is_requeued_without_an_attempt(asp, topic):
    began = asyncio.Event()

    @asp.topic(topic.name).worker
    async def hang(message):
        began.set()
        await asyncio.Future()

    async with asp.running_workers(stop_timeout=0):
        await began.wait()
    assert [message.attempts for message in topic.peek()] == [0]


def test_blocking_job_is_requeued_at_its_next_check(sp, topic):
    began = threading.Event()

    @topic.worker
    def poll(message):
        began.set()
        wait_until(current_job().check, "the stop timeout")

    with sp.running_workers(stop_timeout=0):
        assert began.wait(DEADLINE_S)
    assert [message.attempts for message in topic.peek()] == [0]


@pytest.mark.usefixtures("quick_unwind")
def test_job_that_cannot_be_stopped_is_awaited_with_a_warning(sp, topic, caplog):
    began = threading.Event()

    @topic.worker
    def outlast(message):
        began.set()
        wait_until(lambda: AWAITED in caplog.text, "the warning")

    with sp.running_workers(stop_timeout=0):
        assert began.wait(DEADLINE_S)
    assert topic.find("job").state == "done"


@pytest.mark.usefixtures("quick_unwind")
def test_awaited_job_keeps_its_time_limit(sp, topic):
    began, may_end = threading.Event(), threading.Event()

    @topic.worker(time_limit=1.5)
    def hang(message):
        began.set()
        may_end.wait(DEADLINE_S)

    with sp.running_workers(stop_timeout=0):
        assert began.wait(DEADLINE_S)
    may_end.set()
    assert "TimeLimitExceeded" in topic.peek("dead")[0].error


@pytest.mark.slow
async def test_async_job_continues_its_steps_if_a_busy_pool_prevents_its_cancel(asp, topic, caplog):
    began, may_end = asyncio.Event(), threading.Event()

    @asp.topic(topic.name).worker
    async def work(message):
        job = current_job()
        began.set()
        await until(lambda: job._attempt.is_past_stop_timeout or AWAITED in caplog.text, "the stop timeout")
        await job.astep("last", asyncio.sleep, 0)

    busy = asyncio.create_task(asyncio.to_thread(may_end.wait, DEADLINE_S))
    async with asp.running_workers(stop_timeout=0):
        await began.wait()
    may_end.set()
    assert await busy
    assert topic.find("job").state == "done"


async def test_timeout_does_not_begin_when_workers_fail_inside_the_block(asp, topic, monkeypatch, caplog):
    monkeypatch.setattr("simpul.worker.worker._LOG_STOPPING_AFTER_S", 0.05)
    began = asyncio.Event()
    jobs, seen = [], []

    async def fail(*_):
        await began.wait()
        raise RuntimeError("broken heartbeat")

    @asp.topic(topic.name).worker
    async def hang(message):
        jobs.append(current_job())
        began.set()
        await asyncio.Future()

    async def host():
        async with asp.running_workers(stop_timeout=0):
            await until(lambda: "Stopping, but still handling" in caplog.text, "the workers to stop")
            seen.append(jobs[0]._attempt.is_past_stop_timeout)

    monkeypatch.setattr("simpul.worker.reporting.heartbeat.Heartbeat._beat", fail)
    with pytest.raises(RuntimeError, match="broken heartbeat"):
        await host()
    assert seen == [False]
    assert [message.attempts for message in topic.peek()] == [0]


def test_negative_stop_timeout_is_refused_at_the_start(sp):
    with pytest.raises(ValueError, match="stop_timeout"), sp.running_workers(stop_timeout=-1):
        pass

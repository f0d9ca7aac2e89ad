"""After its time limit, a job keeps its ordering key until its code has stopped, but not its worker's slot."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
from simpul import current_job
from simpul.steps.lifecycle.run import Run
from simpul.worker.worker import running

from tests.client.worker.running import until, workers_of
from tests.harness.support import DEADLINE_S


@pytest.fixture(params=["thread", "coroutine", "bulk thread", "bulk coroutine"])
def crm(request, sp, asp, name, monkeypatch):
    """A worker with one slot. Its write of "old" hangs until `may_write` is set, and ignores cancellation."""
    monkeypatch.setattr("simpul.worker.pipeline.handler_pool.UNWIND_S", 0)
    topic, writes, may_write = sp.topic(name(), max_deliveries=1), [], threading.Event()
    is_bulk = "bulk" in request.param

    def write(given):
        data = given[0].data if is_bulk else given.data
        if data == "old":
            may_write.wait(DEADLINE_S)
        writes.append(data)

    async def write_async(given):
        writing = asyncio.ensure_future(asyncio.to_thread(write, given))
        while not writing.done():
            with suppress(asyncio.CancelledError):
                await asyncio.shield(writing)

    client, function = (sp, write) if "thread" in request.param else (asp, write_async)
    source = client.topic(topic.name)
    # A slow machine must not make the other jobs exceed a limit, so the test sets it for the first one alone.
    (source.bulk_worker(max=1, concurrency=1) if is_bulk else source.worker(concurrency=1))(function)
    topic.publish_many(["old", "new"], key="acme")
    topic.publish("other", key="globex")
    yield client, topic, writes, may_write
    may_write.set()


async def exceed_time_limit():
    def calls():
        return [call for worker in running.copy() for call in worker.dispatcher.handlers.running()]

    await until(calls, "the first job")
    calls()[0].time_limit_s = 0.001


async def test_next_job_of_the_key_waits_for_the_late_code_and_other_keys_do_not(crm):
    client, topic, writes, may_write = crm
    async with workers_of(client):
        try:
            await exceed_time_limit()
            await until(lambda: "other" in writes, "the job of another key")
            topic.publish("later", key="globex")
            await until(lambda: "later" in writes, "the next job of another key")
            assert topic.status().waiting == 1
        finally:
            may_write.set()
        await until(lambda: len(writes) == 4, "all writes")
    assert writes == ["other", "later", "old", "new"]


async def test_key_is_freed_with_a_warning_after_the_grace_period(crm, caplog, monkeypatch):
    monkeypatch.setattr("simpul.steps.lifecycle.run.patience_s", lambda _: 0.01)
    client, topic, writes, may_write = crm
    async with workers_of(client):
        try:
            await exceed_time_limit()
            await until(lambda: "new" in writes, "the next job of the key")
        finally:
            may_write.set()
        await until(lambda: "old" in writes, "the late write")
    assert "TimeLimitExceeded" in topic.peek("dead")[0].error
    assert "beside the next job of its ordering key" in caplog.text


async def test_step_in_a_thread_pool_keeps_the_key_beyond_the_time_limit(sp, name, monkeypatch):
    monkeypatch.setattr(Run, "_time_left", lambda _: (0.0, 0.0))
    topic, writes, has_begun = sp.topic(name()), [], threading.Event()

    def write_late():
        has_begun.set()
        for _ in range(30):  # a worker that did not wait would run the next job meanwhile
            topic.status()
        writes.append("old")

    @sp.task(topic, time_limit=3600)
    def write(value):
        if value == "new":
            writes.append(value)
            return
        pool.submit(current_job().step, "write", write_late)
        has_begun.wait(DEADLINE_S)

    write.options(key="acme").enqueue("old")
    write.options(key="acme").enqueue("new")
    with ThreadPoolExecutor() as pool:
        async with workers_of(sp):
            await until(lambda: len(writes) == 2, "both writes")
    assert writes == ["old", "new"]

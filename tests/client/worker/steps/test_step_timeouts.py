"""`job.retrying(timeout=...)` limits each attempt of an async step."""

import asyncio
import json
import threading
import time
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, suppress
from datetime import timedelta
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob, StepFailed
from simpul.api_types import FindRequest
from simpul.testing import SimpulFixture
from simpul.transport.call import call

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


async def hang() -> None:
    await asyncio.Event().wait()


async def hang_and_swallow_the_cancellation() -> None:
    with suppress(asyncio.CancelledError):
        await hang()


async def hang_and_raise_another_error() -> None:
    try:
        await hang()
    except asyncio.CancelledError as error:
        raise ConnectionError("closed") from error


@pytest.mark.parametrize("work", [hang, hang_and_swallow_the_cancellation, hang_and_raise_another_error])
@pytest.mark.parametrize("is_async_client", [False, True])
@pytest.mark.each_value
def test_step_that_timed_out_fails_in_every_run_and_never_runs_again(
    sp: SimpulFixture, asp: AsyncSimpul, work: Any, is_async_client: bool
) -> None:
    events: list[object] = []

    async def road() -> None:
        events.append("road")
        await work()

    async def ship(job: RunningJob) -> int:
        try:
            await job.retrying(2, backoff=0, timeout=timedelta(milliseconds=1)).astep("road", road)
        except StepFailed as failure:
            events.append((failure.error_type, failure.attempts))
            await job.astep("air", events.append, "air")
        await job.asleep("transit", 3600)
        return job.attempt

    job = start(sp, ship, asp) if is_async_client else start(sp, lambda job: asyncio.run(ship(job)))
    sp.drain()
    sp.advance(3601)
    sp.drain()
    assert (job.result(), events) == (1, ["road", "road", ("TimeoutError", 2), "air", ("TimeoutError", 2)])


def test_step_is_replayed_after_its_computed_timeout_has_become_negative(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    timeouts = [3600, -1]

    async def ship(job: RunningJob) -> str:
        carrier = await job.retrying(timeout=timeouts.pop(0)).astep("ship", asyncio.sleep, 0, "road")
        await job.asleep("transit", 60)
        return carrier

    job = start(sp, ship, asp)
    sp.drain()
    sp.advance(61)
    sp.drain()
    assert (job.result(), timeouts) == ("road", [])


def test_attempt_after_a_timeout_replays_its_nested_steps(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    events: list[str] = []

    async def send() -> None:
        if "send" not in events:
            events.append("send")
            await hang()

    async def ship(job: RunningJob) -> None:
        async def pack_and_send() -> None:
            await job.astep("pack", events.append, "pack")
            await job.astep("send", send)

        await job.retrying(100, backoff=0, timeout=0.3).astep("ship", pack_and_send)

    job = start(sp, ship, asp)
    sp.drain(pauses=True)
    assert (job.status().state, events) == ("done", ["pack", "send"])


def test_timeout_of_a_blocking_step_is_an_error_before_it_runs(sp: SimpulFixture) -> None:
    start(sp, lambda job: job.retrying(timeout=5).step("ship", pytest.fail, "it ran"))
    with pytest.raises(TypeError, match="nothing can stop a blocking function"):
        sp.drain()


def test_timeout_of_a_blocking_function_in_astep_warns(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture
) -> None:
    job = start(sp, lambda job: job.retrying(timeout=5).astep("ship", str.upper, "road"), asp)
    sp.drain()
    assert job.result() == "ROAD"
    assert "nothing can stop a blocking function" in caplog.text


def test_async_step_that_blocks_beyond_its_timeout_keeps_its_result_and_warns(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture
) -> None:
    async def road() -> str:
        time.sleep(0.2)  # noqa: ASYNC251 - the mistake
        return "road"

    job = start(sp, lambda job: job.retrying(timeout=0.001).astep("ship", road), asp)
    sp.drain()
    assert job.result() == "road"
    assert "exceeded the timeout of its step 'ship'" in caplog.text


@asynccontextmanager
async def full_thread_pool() -> AsyncIterator[None]:
    """As after steps that have timed out in `asyncio.to_thread`."""
    loop, released = asyncio.get_running_loop(), threading.Event()
    loop.set_default_executor(ThreadPoolExecutor(1))
    hung = loop.run_in_executor(None, released.wait, DEADLINE_S)
    try:
        yield
    finally:
        released.set()
    assert await hung, "something has waited for the pool"


def test_host_name_is_resolved_while_the_thread_pool_is_full(movable_url: str) -> None:
    async def get() -> Any:
        async with full_thread_pool(), AsyncSimpul(movable_url.replace("127.0.0.1", "localhost")) as client:
            return await client.get("absent")

    assert asyncio.run(get()) is None


def test_blocking_client_stores_async_steps_while_the_thread_pool_is_full(sp: SimpulFixture) -> None:
    async def ship(job: RunningJob) -> str:
        async with full_thread_pool():
            return await job.astep("ship", asyncio.sleep, 0, "road")

    async def drain() -> None:
        async with full_thread_pool():
            await sp.adrain()

    job = start(sp, lambda job: asyncio.run(ship(job)))
    asyncio.run(drain())
    assert job.result() == "road"


@pytest.mark.parametrize("is_async", [False, True])
def test_drain_extends_the_delivery_of_a_job_that_outlasts_its_visibility(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch, is_async: bool
) -> None:
    def expiry_ms(job: RunningJob) -> int:
        return int(json.loads(sp._call(call(FindRequest(topic=job.topic, id=job.id))).body)["until_ms"])

    def work(job: RunningJob) -> int:
        first_ms = expiry_ms(job)
        sp.advance(2000)
        wait_until(lambda: expiry_ms(job) > first_ms + 1_000_000, "an extension")
        sp.advance(2000)
        return job.attempt

    monkeypatch.setattr("simpul.testing.leases._EXTEND_AFTER", 1e-5)
    sp.topic("jobs").configure(visibility=3600)
    job = start(sp, lambda job: asyncio.to_thread(work, job), asp) if is_async else start(sp, work)
    sp.drain()
    assert job.result(0) == 1

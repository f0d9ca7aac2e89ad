"""`job.retrying(timeout=...)` limits each attempt of an async step."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob, StepFailed
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sagas.test_sagas_and_children import start

pytestmark = pytest.mark.slow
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

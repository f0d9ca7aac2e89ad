"""A cancelled job skips its steps, also those in `finally`, and its status says so."""

import asyncio

import pytest
from simpul import JobCancelled, current_job

from tests.harness.support import DEADLINE_S, wait_until


def test_status_names_the_steps_that_a_cancel_has_skipped(sp, name):
    @sp.task(name(), keep=3600)
    def render() -> None:
        running = current_job()
        try:
            job.cancel()
            wait_until(lambda: running._attempt.interruption, "the cancel")
            running.step("render", pytest.fail)
        finally:
            running.step("destroy machine", pytest.fail)

    job = render.enqueue()
    with sp.running_workers(), pytest.raises(JobCancelled):
        job.result(DEADLINE_S)
    assert "skipped step 'render', step 'destroy machine'" in job.status().error
    assert "job.on_failure()" in job.status().error


async def test_status_names_the_step_that_a_cancelled_coroutine_has_skipped(asp, name):
    @asp.task(name(), keep=3600)
    async def render() -> None:
        try:
            await job.cancel()
            await asyncio.Future()
        finally:
            await current_job().astep("destroy machine", pytest.fail)

    job = await render.enqueue()
    async with asp.running_workers():
        with pytest.raises(JobCancelled):
            await job.result(DEADLINE_S)
    assert "skipped step 'destroy machine'" in (await job.status()).error

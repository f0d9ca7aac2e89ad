"""A job with cleanups whose function returns after a cancel. tests/typescript/cancel.mjs has the same cases."""

import asyncio
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, JobCancelled, RunningJob, Simpul, current_job

from tests.harness.support import DEADLINE_S, wait_until

REACTIONS: dict[str, Callable[[RunningJob], Any]] = {
    "step": lambda job: job.step("ship", pytest.fail),
    "progress": lambda job: job.progress(1),
    "is_cancelled": lambda job: job.is_cancelled,
    "none": lambda _: None,
}


@pytest.mark.parametrize(
    ("reaction", "stored_in", "state"),
    [
        *((reaction, "this run", "cancelled") for reaction in ("step", "progress", "is_cancelled")),
        ("progress", "an earlier run", "cancelled"),
        ("none", "this run", "done"),
        ("progress", "no run", "done"),
    ],
)
def test_function_that_notices_a_cancel_and_returns_releases_its_cleanups(
    sp: Simpul, name: Callable[[], str], reaction: str, stored_in: str, state: str
) -> None:
    undone, has_slept = threading.Event(), threading.Event()
    undo = sp.task(name())(undone.set)

    @sp.task(undo.topic, keep=3600)
    def main() -> None:
        running = current_job()
        if stored_in != "no run" and not has_slept.is_set():
            running.on_failure("undo", undo.call())
            if stored_in == "an earlier run":
                has_slept.set()
                running.wait_for("go")
        job.cancel()
        wait_until(lambda: running._attempt.interruption, "the cancel")
        with suppress(JobCancelled):
            REACTIONS[reaction](running)

    job = main.enqueue()
    with sp.running_workers():
        if stored_in == "an earlier run":
            wait_until(lambda: job.status().state == "delayed", "the wait")
            job.signal("go")
        with suppress(JobCancelled):
            job.result(DEADLINE_S)
        assert job.status().state == state
        assert state == "done" or undone.wait(DEADLINE_S)


async def test_coroutine_that_swallows_a_cancel_releases_its_cleanups(
    asp: AsyncSimpul, name: Callable[[], str]
) -> None:
    undone = asyncio.Event()

    @asp.task(name())
    async def undo() -> None:
        undone.set()

    @asp.task(undo.topic, keep=3600)
    async def main() -> None:
        await current_job().aon_failure("undo", undo.call())
        with suppress(asyncio.CancelledError):
            await job.cancel()
            await asyncio.Future()

    job = await main.enqueue()
    async with asp.running_workers():
        with pytest.raises(JobCancelled):
            await job.result(DEADLINE_S)
        await asyncio.wait_for(undone.wait(), DEADLINE_S)

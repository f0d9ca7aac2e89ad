"""A call that has found its run idle checks again if another call has ended since.

In each test, the first run stores a sleep before a wait, and the replay reaches the wait first. So both check whether
the run is idle, and the sleep sends the request.
"""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from typing import Any

import pytest
from simpul import AsyncSimpul, current_job
from simpul.steps.effects import LetOthersRun
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.waiting.idleness import Idleness
from simpul.steps.waiting.suspender import Suspender
from simpul.testing import SimpulFixture
from simpul.transport.call import Flow

from tests.client.worker import drained
from tests.client.worker.waits.waiting_jobs import HOUR_S, pass_hour, start
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_step_after_a_sleep_runs_if_a_wait_found_the_run_idle_during_the_request(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch
) -> None:
    suspend, has_called_sleep = Suspender.suspend, asyncio.Event()

    def suspend_slowly(*args: Any, **options: Any) -> Flow[Any]:
        for _ in range(5):  # more iterations of the event loop than the wait's check takes
            yield LetOthersRun(0)
        return (yield from suspend(*args, **options))

    async def watch() -> None:
        await has_called_sleep.wait()
        await current_job().await_signal("cancel")

    async def ship() -> None:
        await asyncio.create_task(current_job().astep("pack", list))  # so the sleep must queue for its return
        has_called_sleep.set()
        await current_job().asleep("transit", HOUR_S)
        await current_job().astep("deliver", list)

    async def function() -> None:
        await asyncio.gather(watch(), ship())

    monkeypatch.setattr(Suspender, "suspend", suspend_slowly)
    job = start(sp, asp, function)
    pass_hour(sp)
    assert "deliver" in job.status().steps


def test_step_after_a_sleep_runs_if_the_sleep_returned_during_the_idle_check_of_another_thread(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    until_idle, suspend = Idleness.until_idle, Suspender.suspend
    wait_checks, sleep_checks, has_slept, may_deliver, has_delivered = (threading.Event() for _ in range(5))
    is_replay = False

    def until_idle_in_order(idleness: Idleness, pause: Activity, **options: Any) -> Flow[None]:
        if pause.name == "transit":
            sleep_checks.set()
            while not is_replay and not idleness._run.waiters:  # until the wait has queued behind it
                yield LetOthersRun(0.001)
        elif is_replay and not wait_checks.is_set():
            wait_checks.set()
            assert has_slept.wait(DEADLINE_S)
            return  # the check ends just as the sleep has returned
        elif is_replay:
            may_deliver.set()
            assert has_delivered.wait(DEADLINE_S)
        yield from until_idle(idleness, pause, **options)

    def suspend_before_the_step(suspender: Suspender, first: Activity, *args: Any, **options: Any) -> Flow[Any]:
        if is_replay and first.name == "cancel":
            may_deliver.set()
        return suspend(suspender, first, *args, **options)

    def watch() -> None:
        assert sleep_checks.wait(DEADLINE_S)
        current_job().wait_for("cancel")

    def ship() -> None:
        assert not is_replay or wait_checks.wait(DEADLINE_S)
        current_job().sleep("transit", HOUR_S)
        has_slept.set()
        assert may_deliver.wait(DEADLINE_S)
        current_job().step("deliver", has_delivered.set)

    @sp.task("shipments")
    def function() -> None:
        with ThreadPoolExecutor(2) as pool:
            for branch in [pool.submit(copy_context().run, branch) for branch in (watch, ship)]:
                branch.result()

    monkeypatch.setattr(Idleness, "until_idle", until_idle_in_order)
    monkeypatch.setattr(Suspender, "suspend", suspend_before_the_step)
    job = function.enqueue()
    sp.drain()
    assert job.status().steps == {"transit": "sleeping", "cancel": "waiting"}
    is_replay = True
    pass_hour(sp)
    assert "deliver" in job.status().steps

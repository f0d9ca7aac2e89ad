"""A job waits for all its open calls. tests/job_programs/races has the generated programs."""

import asyncio
import gc
import io
import re
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, TaskCall, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.waits.waiting_jobs import HOUR_S, pass_hour, race, start
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.asyncio_internals

Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_threads_sleep_and_wait_at_once(sp: SimpulFixture) -> None:
    def branch(job: Any, started: threading.Barrier, name: str) -> Any:
        def meet_and_pause() -> Any:
            if not has_met:
                started.wait(DEADLINE_S)
            return job.wait_for(name) if name == "approved" else job.sleep(name, HOUR_S)

        return job.step(f"around {name}", meet_and_pause)  # a suspension waits for a running step, however slow

    def function() -> list[Any]:
        job, started = current_job(), threading.Barrier(3)
        with ThreadPoolExecutor(3) as pool:
            return list(pool.map(lambda name: branch(job, started, name), ["approved", "a", "b"]))

    has_met = False
    job = start(sp, sp, function)
    assert job.status().steps == {"approved": "waiting", "around a > a": "sleeping", "around b > b": "sleeping"}
    pass_hour(sp)
    has_met = True
    job.signal("approved", 1)
    sp.drain()
    assert job.result(0) == [1, None, None]


def test_race_with_a_blocking_client_survives_an_export(sp: SimpulFixture) -> None:
    async def decide() -> Any:
        return await race(*map(current_job().await_signal, ["approved", "rejected"]))

    job = start(sp, sp, lambda: asyncio.run(decide()))
    file = io.BytesIO()
    assert sp.topic("jobs").export_to(file).format == 8
    sp.topic("jobs").purge("delayed")
    sp.topic("jobs").import_from(io.BytesIO(file.getvalue()))
    for name in ("rejected", "approved"):
        job.signal(name, name)
    sp.drain()
    assert job.result(0) == "rejected"


def test_export_has_the_latest_format_from_its_first_line(sp: SimpulFixture) -> None:
    start(sp, sp, lambda: [current_job().sleep("pause", HOUR_S), current_job().wait_for("paid")])
    pass_hour(sp)
    file = io.BytesIO()
    sp.topic("jobs").export_to(file)
    assert re.findall(rb'"simpul_export":(\d+)', file.getvalue()) == [b"8"]


def test_losers_of_a_loop_of_races_do_not_count_as_steps(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def poll() -> str:
        job = current_job()
        for number in range(40):
            await race(*(job.await_signal(f"{number} {loser}") for loser in range(30)), job.asleep(str(number), 0))
        await job.asleep("last", HOUR_S)
        return await job.astep("end", asyncio.sleep, 0, "done")

    job = start(sp, asp, poll)
    pass_hour(sp)
    assert job.result(0) == "done"


@pytest.mark.parametrize("cancels", [True, False])
def test_loop_of_races_calls_the_losing_wait_again(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, cancels: bool
) -> None:
    async def remind() -> int:
        job, reminders = current_job(), 0
        while not await race(job.await_signal("paid"), job.asleep(f"pause {reminders}", HOUR_S), cancels=cancels):
            reminders += await job.astep(f"remind {reminders}", asyncio.sleep, 0, 1)
        with pytest.raises(ValueError, match="used twice"):
            await job.await_signal("paid")
        await job.asleep("transit", HOUR_S)
        return reminders

    job = start(sp, asp, remind)
    pass_hour(sp)
    pass_hour(sp)
    job.signal("paid", True)
    sp.drain()
    pass_hour(sp)
    assert (job.result(0), caplog.messages) == (2, [])


def unread_task(call: Any) -> asyncio.Task[Any]:
    """A task whose error the job may ignore. Otherwise asyncio would log that error during a later test."""
    task = asyncio.create_task(call)
    task.add_done_callback(lambda ended: ended.cancelled() or ended.exception())
    return task


@pytest.mark.parametrize("is_sleep_first", [True, False])
@pytest.mark.parametrize("cancels", [True, False])
def test_repeated_sleep_is_refused_beside_a_wait(
    sp: SimpulFixture, asp: AsyncSimpul, cancels: bool, is_sleep_first: bool
) -> None:
    async def function() -> Any:
        job, payment = current_job(), None
        while not payment:
            branches = [unread_task(job.await_signal("paid")), unread_task(job.asleep("tick", HOUR_S))]
            payment = await race(*(reversed(branches) if is_sleep_first else branches), cancels=cancels)

    start(sp, asp, function)
    with pytest.raises(ValueError, match="'tick' is used twice"):
        pass_hour(sp)


def test_loop_that_ignores_the_error_of_a_repeated_sleep_runs_no_further_step(
    sp: SimpulFixture, asp: AsyncSimpul
) -> None:
    reminders: list[int] = []

    async def function() -> None:
        job = current_job()
        paid = asyncio.create_task(job.await_signal("paid"))
        for day in range(3):
            tick = unread_task(job.asleep("tick", HOUR_S))
            await asyncio.wait([paid, tick], return_when=asyncio.FIRST_COMPLETED)
            await job.astep(f"remind {day}", asyncio.to_thread, reminders.append, day)

    start(sp, asp, function)
    with pytest.raises(ValueError, match="'tick' is used twice"):
        pass_hour(sp)
    assert reminders == [0]


@pytest.mark.parametrize("kind", ["sleep", "step"])
def test_repeated_name_runs_no_cleanup(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, kind: str) -> None:
    async def function() -> None:
        job = current_job()
        await job.aon_failure("refund", TaskCall("refund"))
        for _ in range(2):
            await (job.asleep("tick", 0) if kind == "sleep" else job.astep("tick", asyncio.sleep, 0))

    job = start(sp, asp, function)
    assert (job.status().state, "does not fit the code" in caplog.text) == ("delayed", True)


def test_uncancelled_loser_does_not_delay_the_step_around_its_race(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def offer() -> str:
        await race(current_job().await_signal("taken"), current_job().asleep("expiry", HOUR_S), cancels=False)
        return "expired"

    async def function() -> str:
        return await current_job().astep("offer", offer)

    job = start(sp, asp, function)
    pass_hour(sp)
    assert job.result(0) == "expired"


def test_step_that_lost_a_race_in_its_backoff_has_no_further_attempt(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def charge() -> None:
        attempts.append("charge")
        raise ConnectionError

    async def function() -> str:
        job = current_job()
        await race(job.retrying(backoff=2 * HOUR_S).astep("charge", charge), job.asleep("deadline", HOUR_S))
        await job.asleep("cool-off", HOUR_S)
        return "expired"

    attempts: list[str] = []
    job = start(sp, asp, function)
    pass_hour(sp)
    pass_hour(sp)
    assert (job.result(0), attempts) == ("expired", ["charge"])


@pytest.mark.parametrize("timeout_s", [None, HOUR_S])
def test_job_that_abandons_a_step_says_if_only_a_signal_wakes_it(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, timeout_s: int | None
) -> None:
    async def function() -> None:
        job = current_job()
        job._run.patience_s = 0.01
        await race(job.astep("render", asyncio.Event().wait), job.await_signal("cancel", timeout_s))

    start(sp, asp, function)
    assert "continues without them" in caplog.text
    assert ("only a signal wakes it" in caplog.text) == (timeout_s is None)


def test_timeout_of_a_gathered_wait_starts_at_once(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log) -> None:
    async def function() -> Any:
        waits = current_job().await_signal("paid"), current_job().await_signal("packed", 600)
        return [type(outcome).__name__ for outcome in await asyncio.gather(*waits, return_exceptions=True)]

    job = start(sp, asp, function)
    pass_hour(sp)
    assert [job.signal("packed", 2), job.signal("paid", 1)] == [False, True]
    sp.drain()
    assert (job.result(0), caplog.messages) == (["int", "TimeoutError"], [])


def test_escalation_beside_the_wait_that_ends_it_pages_everybody(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def escalate() -> None:
        for person in "abc":
            await current_job().astep(f"page {person}", paged.append, person)
            with suppress(TimeoutError):
                await current_job().await_signal(person, HOUR_S)

    async def incident() -> None:
        await race(current_job().await_signal("resolved"), escalate())

    paged: Any = []
    start(sp, asp, incident)
    pass_hour(sp)
    pass_hour(sp)
    assert paged == ["a", "b", "c"]


@pytest.mark.parametrize("is_deadline_first", [False, True])
def test_common_deadline_is_silent(sp: SimpulFixture, asp: AsyncSimpul, caplog: Log, is_deadline_first: bool) -> None:
    async def both() -> Any:
        return await asyncio.gather(*map(current_job().await_signal, ["paid", "packed"]))

    async def function() -> Any:
        branches = [both(), current_job().asleep("deadline", HOUR_S)]
        return await race(*(reversed(branches) if is_deadline_first else branches))

    job = start(sp, asp, function)
    job.signal("packed")
    pass_hour(sp)
    gc.collect()
    assert (job.result(0), caplog.messages) == (None, [])

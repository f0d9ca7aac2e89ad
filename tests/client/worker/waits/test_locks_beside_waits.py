"""A branch that acquires or releases a lock is busy, so a wait beside it does not suspend the job."""

import asyncio
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, LockHeld, current_job
from simpul.steps.lifecycle import run
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.waits.waiting_jobs import HOUR_S, pass_hour, race, start
from tests.harness.support import DEADLINE_S

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.fixture(autouse=True)
def patient_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    """No free lock is too slow, and a needless wait for a lock hangs the test."""
    monkeypatch.setattr(run, "BRIEF_WAIT_S", 10 * DEADLINE_S)


def subscription(lock_of: Any, ledger: Any, months: int = 5) -> Any:
    async def bill() -> str:
        for month in range(months):
            if month:
                await current_job().asleep(f"month {month}", HOUR_S)
            async with lock_of(month):
                await current_job().astep(f"charge {month}", ledger.append, month)
        return "billed"

    async def function(cancels: bool = True) -> Any:
        return await race(bill(), current_job().await_signal("cancel"), cancels=cancels)

    return function


@pytest.mark.parametrize("kind", ["lock", "locks", "semaphore", "once"])
def test_charges_under_a_free_lock_run_beside_a_wait(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture, kind: str
) -> None:
    locks = {
        "lock": lambda _: asp.lock("account"),
        "locks": lambda _: asp.locks("{account}a", "{account}b"),
        "semaphore": lambda _: asp.semaphore("accounts", limit=2),
        "once": lambda month: asp.lock("account", once=f"month {month}"),
    }
    ledger: list[int] = []
    months = 1 if kind == "once" else 5  # a replay would get AlreadyDone
    job = start(sp, asp, subscription(locks[kind], ledger, months))
    for _ in range(months - 1):
        pass_hour(sp)
    assert (ledger, job.result(0), caplog.messages) == (list(range(months)), "billed", [])


@pytest.mark.parametrize("is_freed", [False, True])
def test_cancel_ends_a_job_whose_lock_somebody_else_holds(
    sp: SimpulFixture,
    asp: AsyncSimpul,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
    is_freed: bool,
) -> None:
    monkeypatch.setattr(run, "BRIEF_WAIT_S", 0.05)
    ledger: list[int] = []
    name = f"account {is_freed}"
    held = sp.lock(name, ttl=DEADLINE_S).acquire()
    job = start(sp, asp, subscription(lambda _: asp.lock(name, wait=DEADLINE_S), ledger))
    assert f"still acquires the lock {name!r}" in caplog.text
    if is_freed:
        held.release()
    job.signal("cancel", "cancelled")
    sp.drain()
    assert (job.result(0), ledger) == ("cancelled", [])
    if not is_freed:
        held.release()


def test_branch_that_polls_a_lock_does_not_prevent_the_suspension(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def poll() -> None:
        while True:
            with suppress(LockHeld):
                await asp.lock("polled", wait=0).acquire()

    async def function() -> Any:
        return await race(poll(), current_job().await_signal("cancel"))

    monkeypatch.setattr(run, "BRIEF_WAIT_S", 0.1)
    with sp.lock("polled", ttl=DEADLINE_S):
        assert start(sp, asp, function).status().steps == {"cancel": "waiting"}


def test_replay_keeps_the_winner_that_used_locks(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def function() -> Any:
        winner = await subscription(lambda _: asp.lock("account"), [], months=2)(cancels=False)
        await current_job().asleep("later", HOUR_S)
        return winner

    job = start(sp, asp, function)
    pass_hour(sp)
    job.signal("cancel", "cancelled")
    pass_hour(sp)
    assert job.result(0) == "billed"


def test_replay_acquires_a_lock_in_reverse_order(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture
) -> None:
    async def branch(name: str, is_taken: asyncio.Event) -> None:
        if name != first:
            await is_taken.wait()
        async with asp.lock("account", wait=DEADLINE_S):
            is_taken.set()
            await current_job().astep(name, ledger.append, name)

    async def work() -> str:
        is_taken = asyncio.Event()
        await asyncio.gather(branch("a", is_taken), branch("b", is_taken))
        await current_job().asleep("later", HOUR_S)
        return "done"

    async def function() -> Any:
        return await race(work(), current_job().await_signal("cancel"))

    ledger: Any = []
    first = "a"
    job = start(sp, asp, function)
    first = "b"
    pass_hour(sp)
    assert (job.result(0), ledger, caplog.messages) == ("done", ["a", "b"], [])


@pytest.mark.parametrize("signal", ["paid", "cancel"])
@pytest.mark.parametrize("place", ["across a wait", "around the race"])
def test_held_lock_does_not_delay_a_suspension_and_is_released(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture, place: str, signal: str
) -> None:
    async def locked(work: Any) -> Any:
        async with asp.lock(f"{place} {signal}"):
            return await work()

    async def function() -> Any:
        wait = current_job().await_signal
        if place == "across a wait":
            return await race(locked(lambda: wait("paid")), wait("cancel"))
        return await locked(lambda: race(wait("paid"), wait("cancel")))

    job = start(sp, asp, function)
    assert job.status().steps == {"paid": "waiting", "cancel": "waiting"}
    assert not sp.lock(f"{place} {signal}").locked()
    job.signal(signal, signal)
    sp.drain()
    assert (job.result(0), caplog.messages) == (signal, [])


@pytest.mark.parametrize("kind", ["lock", "semaphore"])
def test_branch_that_waits_for_the_lock_of_a_sleeping_branch_does_not_time_out(
    sp: SimpulFixture, asp: AsyncSimpul, kind: str
) -> None:
    async def branch(name: str) -> None:
        if kind == "lock":
            lock = asp.lock("printer", wait=DEADLINE_S)
        else:
            lock = asp.semaphore("printers", limit=3, permits=2, wait=DEADLINE_S)
        async with lock:
            await current_job().asleep(name, HOUR_S)

    async def function() -> int:
        await asyncio.gather(branch("a"), branch("b"))
        return current_job().attempt

    job = start(sp, asp, function)
    pass_hour(sp)
    pass_hour(sp)
    assert job.result(0) == 1


def test_replay_keeps_the_winner_that_shares_a_semaphore_with_the_loser(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def function() -> Any:
        job, has_permit = current_job(), asyncio.Event()

        async def work() -> str:
            await has_permit.wait()
            async with asp.semaphore("lines", limit=2):
                await job.astep("call", int)
            return "called"

        async def hold() -> None:
            async with asp.semaphore("lines", limit=2):
                has_permit.set()
                await job.await_signal("never")

        winner = await race(work(), hold(), job.await_signal("cancel"), cancels=False)
        await job.asleep("later", HOUR_S)
        return winner

    job = start(sp, asp, function)
    job.signal("cancel", "cancelled")
    pass_hour(sp)
    assert job.result(0) == "called"

"""When background tasks run: at the start, after the delay that they return, and once when they are woken early."""

import asyncio

import pytest

from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.duties.scheduler import DutyAssignment, DutyScheduler
from simpul_server.error_registry import DutyStale, StoreLoading
from simpul_server.errors import SimpulError
from simpul_server.keys import PARTITIONS, Keys, Partition
from tests.harness.support import DEADLINE_S

KEYS = Keys("test")
ME = "http://me"


class Noted:
    """A background task that records its runs and returns the delay until the next one."""

    def __init__(self, *pauses_s: float | None, error: SimpulError | None = None) -> None:
        self.pauses_s = list(pauses_s)
        self.error = error
        self.done: list[int] = []
        self.again = asyncio.Event()

    async def work(self, partition: Partition, post: DutyAssignment) -> float | None:
        self.done.append(partition.number)
        self.again.set()
        if self.error is not None:
            error, self.error = self.error, None
            raise error
        return self.pauses_s.pop(0) if self.pauses_s else None

    async def until(self, times: int) -> None:
        async with asyncio.timeout(DEADLINE_S):
            while len(self.done) < times:
                self.again.clear()
                await self.again.wait()


def machine_with(owned: set[int]) -> DecisionMachine:
    machine = DecisionMachine()
    machine.state.assignment = 1
    machine.state.owners = tuple(ME if number in owned else "http://other" for number in range(PARTITIONS))
    return machine


async def settled() -> None:
    """What is ready to run has run."""
    for _ in range(20):
        await asyncio.sleep(0)


async def test_task_starts_for_every_owned_partition_and_no_other() -> None:
    duty = Noted()
    round_ = DutyScheduler(ME, machine_with({3, 9}), KEYS, [duty])
    round_.start()
    await duty.until(2)
    await settled()
    assert sorted(duty.done) == [3, 9]
    await round_.stop()


async def test_task_runs_again_after_the_delay_that_it_returns() -> None:
    duty = Noted(0.0, 0.01, None)
    round_ = DutyScheduler(ME, machine_with({3}), KEYS, [duty])
    round_.start()
    await duty.until(3)
    await settled()
    assert duty.done == [3, 3, 3]
    await round_.stop()


@pytest.mark.parametrize("wakeups", [1, 5])
async def test_wakeup_runs_one_task_of_one_partition_once_and_replaces_its_planned_run(wakeups: int) -> None:
    looked_at, other = Noted(3600.0, 3600.0), Noted(3600.0, 3600.0)
    round_ = DutyScheduler(ME, machine_with({3, 9}), KEYS, [looked_at, other])
    round_.start()
    await looked_at.until(2)
    await other.until(2)
    await settled()
    for _ in range(wakeups):
        round_.wake_partitions(KEYS.partitions[9].fence.removesuffix(b"fence"), looked_at)
    round_.wake_partitions(KEYS.partitions[8].fence.removesuffix(b"fence"), looked_at)
    await looked_at.until(3)
    await settled()
    assert (sorted(looked_at.done), sorted(other.done)) == ([3, 9, 9], [3, 9])
    assert len(round_._next) == 4, "one plan for each duty of each partition"
    await round_.stop()


@pytest.mark.parametrize(("error", "times"), [(StoreLoading(), 2), (DutyStale(partition=3, duty="2 x"), 1)])
async def test_refused_task_is_retried_unless_another_node_takes_over(error: SimpulError, times: int) -> None:
    duty = Noted(error=error)
    round_ = DutyScheduler(ME, machine_with({3}), KEYS, [duty])
    round_.start()
    await duty.until(times)
    await settled()
    assert len(duty.done) == times
    await round_.stop()

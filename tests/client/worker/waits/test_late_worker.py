"""Events that come while no worker runs keep their order. tests/typescript/late-worker.mjs has the same cases."""

import asyncio

import pytest
from simpul import AsyncSimpul, Retry, current_job
from simpul.steps.lifecycle import run
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.waits.waiting_jobs import HOUR_S, pass_hour, race, start
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
# A call is its kind and the hour of its event. The first branch must win. The third item runs beside the race.
CASES = [
    ("child1", "child2", ""),
    ("child1 step step", "child2", ""),
    ("wait1 step wait2", "sleep3", ""),
    ("sleep2", "wait1 wait3", ""),
    ("wait2 wait3", "wait1 wait4", ""),
    ("child1 wait2", "child3", ""),
    ("child1 wait2", "sleep3", ""),
    ("wait2", "child3", "sleep1 step"),
    ("wait2", "retry3", "sleep1 step"),
    ("child2", "wait3", "sleep1 step"),
    ("retry2", "wait3", "sleep1 step"),
    ("child1", "retry2", ""),
    ("child2", "sleep1", ""),  # a late child beats an overdue deadline
    ("sleep2", "child3 wait1", ""),
    ("sleep4", "wait1 sleep2", ""),  # no sleep gets shorter
]


@pytest.mark.first_cases(4)
@pytest.mark.parametrize("case", CASES, ids=" | ".join)
def test_late_worker_picks_the_winner(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch, case: tuple[str, str, str]
) -> None:
    @asp.task("children")
    async def child(seconds: int) -> None:
        await current_job().asleep("work", seconds)

    async def fail_until_resumed(seconds: int) -> None:
        if not is_resumed:
            raise Retry(seconds)

    async def branch(calls: str) -> str:
        job = current_job()
        for position, name in enumerate(calls.split()):
            if name == "step":
                await job.astep(f"{calls} {position}", asyncio.sleep, 0)
                continue
            kind, seconds = name[:-1], int(name[-1]) * HOUR_S
            if kind == "child":
                await job.achild(name, child.call(seconds))
            elif kind == "retry":
                await job.retrying().astep(name, fail_until_resumed, seconds)
            else:
                await (job.await_signal(name) if kind == "wait" else job.asleep(name, seconds))
        return calls

    async def function() -> None:
        first, _ = await asyncio.gather(race(branch(loser), branch(winner)), branch(beside))
        winners.append(first)
        await current_job().asleep("replay", HOUR_S)

    monkeypatch.setattr(run, "BRIEF_WAIT_S", DEADLINE_S)
    winner, loser, beside = case
    is_resumed, winners = False, list[str]()
    job = start(sp, asp, function)
    sp.topic("jobs").pause()
    for hour in range(1, 5):
        pass_hour(sp)
        job.signal(f"wait{hour}")
    is_resumed = True
    sp.topic("jobs").resume()
    sp.drain()
    pass_hour(sp)
    assert (job.status().state, winners) == ("done", [winner, winner])


def test_steps_after_late_children_stay_concurrent(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    @asp.task("children")
    async def child(hours: int) -> None:
        await current_job().asleep("work", hours * HOUR_S)

    async def branch(hours: int, all_run: asyncio.Barrier) -> None:
        await current_job().achild(f"child {hours}", child.call(hours))
        await current_job().astep(f"step {hours}", all_run.wait)

    async def function() -> None:
        all_run = asyncio.Barrier(3)
        await asyncio.gather(*(branch(hours, all_run) for hours in (1, 2, 3)))

    job = start(sp, asp, function)
    sp.topic("jobs").pause()
    for _ in range(3):
        pass_hour(sp)
    sp.topic("jobs").resume()
    sp.drain()
    assert job.status().state == "done"

"""How the work of many tasks is spread over event-loop iterations."""

import asyncio
from functools import partial

from simpul_server.runtime.time_slices import StepScheduler
from tests.harness.support import DEADLINE_S


def test_steps_per_iteration_are_limited_and_run_in_order() -> None:
    async def run() -> list[list[int]]:
        scheduler, steps, seen = StepScheduler(3), list[int](), list[list[int]]()
        for number in range(7):
            scheduler.call(partial(steps.append, number))
        while len(steps) < 7:
            seen.append(list(steps))
            await asyncio.sleep(0)
        return [*seen, steps]

    assert asyncio.run(run()) == [[0, 1, 2], [0, 1, 2, 3, 4, 5], [0, 1, 2, 3, 4, 5, 6]]


async def test_cancelled_task_does_not_block_the_others() -> None:
    scheduler = StepScheduler(1)
    await scheduler.next()
    first, second = asyncio.create_task(scheduler.next()), asyncio.create_task(scheduler.next())
    await asyncio.sleep(0)
    first.cancel()
    async with asyncio.timeout(DEADLINE_S):
        await second

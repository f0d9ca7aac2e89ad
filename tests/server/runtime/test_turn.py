"""How work of many tasks is spread over turns of the event loop."""

import asyncio
from functools import partial

from simpul_server.runtime.time_slices import StepScheduler
from tests.harness.support import DEADLINE_S


def test_a_turn_has_so_many_steps_and_the_others_follow_in_their_order() -> None:
    async def run() -> list[list[int]]:
        turns, steps, seen = StepScheduler(3), list[int](), list[list[int]]()
        for number in range(7):
            turns.call(partial(steps.append, number))
        while len(steps) < 7:
            seen.append(list(steps))
            await asyncio.sleep(0)
        return [*seen, steps]

    assert asyncio.run(run()) == [[0, 1, 2], [0, 1, 2, 3, 4, 5], [0, 1, 2, 3, 4, 5, 6]]


async def test_a_task_that_gave_up_keeps_nobody_waiting() -> None:
    turns = StepScheduler(1)
    await turns.next()
    first, second = asyncio.create_task(turns.next()), asyncio.create_task(turns.next())
    await asyncio.sleep(0)
    first.cancel()
    async with asyncio.timeout(DEADLINE_S):
        await second

"""Programs whose tasks take locks at the same time. Some callers are cancelled."""

import asyncio
from contextlib import suppress

from simpul import SimpulError

from tests.chaos.run_context import RunContext
from tests.simulator.clients.concurrent_puts import CANCELLED_SHARE, LOST_AFTER_S_MAX
from tests.simulator.clients.programs import Program

NAMES = tuple(f"concurrent{number}" for number in range(22))
CALLERS = 8
EMPTY_SHARE = 0.4
"""The share of blocks that await nothing."""


async def _hold(program: Program, name: str, work_done: asyncio.Event) -> None:
    with suppress(SimpulError):
        async with program.lock(name, ttl=1.0, wait=program.rng.choice((0.0, 0.1))):
            if program.rng.random() >= EMPTY_SHARE:
                await work_done.wait()


async def _locks_concurrently(context: RunContext, name: str) -> None:
    program = Program(context, name)
    rng = program.rng
    while context.running:
        work_done = asyncio.Event()
        tasks = [asyncio.ensure_future(_hold(program, lock, work_done)) for lock in rng.sample(NAMES, CALLERS)]
        for task in tasks:
            if rng.random() < CANCELLED_SHARE:
                delay_s = rng.choice((0.0, 0.002, LOST_AFTER_S_MAX)) * rng.random()
                asyncio.get_running_loop().call_later(delay_s, task.cancel)
        await asyncio.sleep(rng.uniform(0.02, rng.choice((0.05, 0.4))))
        work_done.set()
        await asyncio.wait(tasks)
        for task in tasks:
            if not task.cancelled():
                task.result()
        await context.pause(rng, 0.01, 0.05)
    await program.sp.close()


CONCURRENT_LOCKS = _locks_concurrently, _locks_concurrently

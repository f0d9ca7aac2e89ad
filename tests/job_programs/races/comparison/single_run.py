"""For each line of input, starts a Python worker, stops it after one delivery, and prints what that run did."""

import asyncio
import json
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from simpul import AsyncSimpul, current_job

from tests.job_programs.races.interpreter import Interpreter


async def run_once(url: str, topic: str, effects: list[str]) -> dict[str, Any]:
    sp, started = AsyncSimpul(url), asyncio.Event()
    outcomes: list[str] = []
    lock_delays_s = [0.0]

    @asynccontextmanager
    async def timed_lock(name: str) -> AsyncIterator[None]:
        began_at = time.monotonic()
        async with sp.lock(f"{topic} {name}"):
            lock_delays_s.append(time.monotonic() - began_at)
            yield
            began_at = time.monotonic()
        lock_delays_s.append(time.monotonic() - began_at)

    @sp.task(topic, name="program")
    async def program(body: list[dict[str, Any]]) -> None:
        started.set()
        await Interpreter(current_job(), child.call, timed_lock, effects, outcomes.append).sequence(body)

    async with sp, AsyncSimpul(url) as without_workers:

        @without_workers.task(f"{topic}-children", name="child")
        async def child(hours: int) -> None:
            """ledger.py plays the children."""

        async with sp.running_workers():
            await started.wait()
    return {"effects": effects, "outcomes": outcomes, "lock_delay_s": max(lock_delays_s)}


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(asyncio.run(run_once(**json.loads(line)))), flush=True)

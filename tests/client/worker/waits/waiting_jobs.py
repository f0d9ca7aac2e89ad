"""Starts jobs that race their waits, and moves their time by the hour."""

import asyncio
from typing import Any

from simpul import Job
from simpul.testing import SimpulFixture

HOUR_S = 3600


async def race(*branches: Any, cancels: bool = True) -> Any:
    tasks = [asyncio.ensure_future(branch) for branch in branches]
    done, losers = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for loser in losers if cancels else ():
        loser.cancel()
    return done.pop().result()


def start(sp: SimpulFixture, client: Any, function: Any) -> Job[Any]:
    client.task("jobs", name="job")(function)
    job = sp.enqueue("jobs", "job", keep=100 * HOUR_S)
    sp.drain()
    return job


def pass_hour(sp: SimpulFixture) -> None:
    sp.advance(HOUR_S)
    sp.drain()

"""Locks of the client for async code: the body of a lock that is lost is cancelled."""

import asyncio
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul

Name = Callable[[], str]


async def test_a_cancel_from_outside_stays_a_cancel(asp: AsyncSimpul, name: Name) -> None:
    lock = name()

    async def body() -> None:
        async with asp.lock(lock):
            inside.set()
            await asyncio.Event().wait()

    inside = asyncio.Event()
    task = asyncio.create_task(body())
    await inside.wait()
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task
    async with asp.lock(lock, wait=0):
        pass


async def test_each_task_is_an_owner_of_its_own(asp: AsyncSimpul, name: Name) -> None:
    lock, inside, most = asp.lock(name(), wait=30), [0], [0]

    async def body() -> None:
        async with lock:
            inside[0] += 1
            most[0] = max(most[0], inside[0])
            await asyncio.sleep(0)
            inside[0] -= 1

    await asyncio.gather(*(body() for _ in range(20)))
    assert most == [1]

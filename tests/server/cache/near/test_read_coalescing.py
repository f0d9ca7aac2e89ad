"""Readers that arrive while a call is in flight share the next one, however that ends."""

import asyncio

import pytest

from simpul_server.cache.near.read_coalescing import ReadCoalescer
from simpul_server.error_registry import StoreLoading


class Calls:
    """Calls that end when a test says so. The answer of each is its number."""

    def __init__(self) -> None:
        self.shared: ReadCoalescer[str, int] = ReadCoalescer()
        self.begun: list[asyncio.Future[int]] = []

    async def ask(self) -> tuple[asyncio.Task[tuple[int, bool]], ...]:
        """Three ask while nobody else begins to."""
        asking = tuple(asyncio.create_task(self.shared.read("key", self._call)) for _ in range(3))
        await settled()
        return asking

    def _call(self) -> asyncio.Future[int]:
        self.begun.append(asyncio.get_running_loop().create_future())
        return self.begun[-1]


async def settled() -> None:
    for _ in range(20):
        await asyncio.sleep(0)


async def test_readers_that_arrive_during_a_call_share_the_next_one() -> None:
    calls = Calls()
    first, *others = await calls.ask()
    calls.begun[0].set_result(1)
    await settled()
    later = await calls.ask()
    calls.begun[1].set_result(2)
    await settled()
    calls.begun[2].set_result(3)
    assert await first == (1, True)
    assert await asyncio.gather(*others) == [(2, True), (2, False)]
    assert await asyncio.gather(*later) == [(3, True), (3, False), (3, False)]
    assert not calls.shared._pending, "nothing is kept of finished reads"


async def test_an_error_is_shared_so_that_nobody_waits_for_it_again() -> None:
    calls = Calls()
    first, *others = await calls.ask()
    calls.begun[0].set_result(1)
    await settled()
    calls.begun[1].set_exception(StoreLoading())
    for asking in others:
        with pytest.raises(StoreLoading):
            await asking
    assert await first == (1, True)
    assert len(calls.begun) == 2
    assert not calls.shared._pending


async def test_a_call_whose_caller_is_cancelled_is_made_by_the_next() -> None:
    calls = Calls()
    first, *others = await calls.ask()
    first.cancel()
    await settled()
    calls.begun[1].set_result(2)
    assert await asyncio.gather(*others) == [(2, True), (2, False)]

"""Who may enter a lock again, and who may release it, in programs that share threads and hop between tasks."""

import asyncio
import contextvars
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, asynccontextmanager, contextmanager
from typing import Annotated
from unittest.mock import create_autospec

import anyio
import httpx2
import pytest
from fastapi import Depends, FastAPI
from simpul import AsyncSimpul, LockHeld, LockLost, Simpul


@pytest.mark.parametrize("form", ["with", "acquire", "plain first"])
async def test_a_fastapi_dependency_lets_one_request_in_though_both_use_one_thread(sp: Simpul, name, form) -> None:
    lock, app, is_inside, may_end = name(), FastAPI(), asyncio.Event(), asyncio.Event()

    def with_block():
        with sp.lock(lock, reentrant=form == "with" or is_inside.is_set(), wait=0) as held:
            yield held.token

    def with_calls():
        held = take()
        yield held.token
        held.release()

    def take():
        return sp.lock(lock, reentrant=True, wait=0).acquire()

    @app.get("/")
    async def work(token: Annotated[int, Depends(with_calls if form == "acquire" else with_block)]) -> int:
        if not is_inside.is_set():
            is_inside.set()
            await may_end.wait()
        return token

    async with httpx2.AsyncClient(transport=httpx2.ASGITransport(app), base_url="http://shop") as browser:
        first = asyncio.create_task(browser.get("/"))
        with anyio.fail_after(60):
            await is_inside.wait()
        try:
            with pytest.raises(LockHeld):
                await browser.get("/")
        finally:
            may_end.set()
            earlier = (await first).json()
        assert (await browser.get("/")).json() > earlier


def test_the_body_of_a_loop_enters_the_lock_that_its_generator_holds(sp: Simpul, name) -> None:
    lock = sp.lock(name(), reentrant=True, wait=0)

    def rows():
        with lock as held:
            yield held.token
            with lock as inner:
                yield inner.token

    def wrapped():
        yield from rows()

    for token in wrapped():
        with lock as held:
            assert [held.token, *rows()] == [token] * 3
        # Another request has another thread, or another context in the same thread.
        with ThreadPoolExecutor(1) as thread, pytest.raises(LockHeld):
            thread.submit(lock.acquire).result()
        with pytest.raises(LockHeld):
            contextvars.Context().run(lock.acquire)
    assert not lock.locked()


async def test_the_body_of_an_async_loop_enters_the_lock_that_its_generator_holds(asp: AsyncSimpul, name) -> None:
    lock = asp.lock(name(), reentrant=True, wait=0)

    async def rows():
        async with lock as held:
            yield held.token

    async def other_task() -> None:
        await lock.acquire()

    async for token in rows():
        async with lock as held:
            assert held.token == token
        with pytest.raises(LockHeld):
            await asyncio.create_task(other_task())
    async with asynccontextmanager(rows)(), asynccontextmanager(rows)(), lock:
        pass


def test_two_generators_of_one_thread_hold_a_permit_each(sp: Simpul, name) -> None:
    permits = sp.semaphore(name(), limit=2, wait=0)

    def rows():
        with permits as held:
            yield held.owner

    ((first, second),) = zip(rows(), rows(), strict=True)
    assert first != second


def test_the_jobs_of_a_pool_thread_do_not_share_a_hold(sp: Simpul, name) -> None:
    lock, places = sp.lock(name(), reentrant=True, wait=0), sp.semaphore(name(), limit=2, wait=0)
    with ThreadPoolExecutor(1) as thread:
        held = thread.submit(lambda: lock.acquire()).result()  # noqa: PLW0108
        with pytest.raises(LockHeld):
            thread.submit(lambda: lock.acquire()).result()  # noqa: PLW0108
        for one in (held, *[thread.submit(places.acquire).result() for _ in range(2)]):
            one.release()


def test_the_tasks_of_a_thread_do_not_share_a_hold_of_the_blocking_client(sp: Simpul, name) -> None:
    lock = sp.lock(name(), reentrant=True, wait=0)

    async def enter() -> None:
        lock.acquire().release()

    async def hold() -> None:
        with lock, pytest.raises(LockHeld, match="perhaps for another task"):
            await asyncio.create_task(enter())

    asyncio.run(hold())
    with lock:
        asyncio.run(enter())


def test_code_that_runs_under_a_lock_enters_it_however_it_was_taken(sp: Simpul, name) -> None:
    lock = sp.lock(name(), reentrant=True, wait=0)

    @contextmanager
    def generated():
        with lock:
            yield

    class Wrapper:
        def __enter__(self) -> None:
            lock.acquire()

        def __exit__(self, *_) -> None:
            lock.release()

    def on_stack(stack: ExitStack) -> ExitStack:
        stack.enter_context(generated())
        return stack

    for outer in (generated, Wrapper, lambda: on_stack(ExitStack())):
        with outer(), generated(), Wrapper(), lock:
            contextvars.copy_context().run(lock.acquire).release()
        assert not lock.locked()


async def test_a_lock_is_released_by_any_task_whichever_task_did_the_work(asp: AsyncSimpul, name) -> None:
    lock, other = asp.lock(name()), asp.lock(name())

    async def stranger() -> None:
        await lock.release()

    await asyncio.wait_for(lock.acquire(), 60)
    await asyncio.create_task(stranger())
    async with lock as held:
        with pytest.raises(LockLost, match="nothing to release"):
            await asyncio.create_task(stranger())
        held.check()
    await asyncio.gather(lock.acquire(), other.acquire())
    await asyncio.shield(lock.release())
    await asyncio.wait_for(other.release(), 60)
    assert [await lock.locked(), await other.locked()] == [False, False]
    await create_autospec(type(lock), instance=True).acquire()

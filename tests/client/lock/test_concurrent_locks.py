"""The releases of concurrent tasks reach the nodes, although the event loop is blocked or shut down."""

import asyncio

import pytest
import uvloop
from simpul import AsyncSimpul

from tests.harness.support import DEADLINE_S, eventually, wait_until


@pytest.fixture(autouse=True)
def _no_dependence_on_speed(monkeypatch):
    for constant in ("held.RELEASE_TIMEOUT_S", "shutdown.GRACE_S", "connections.IDLE_S", "connections.FIRST_CHECK_S"):
        monkeypatch.setattr(f"simpul.aio.{constant}", DEADLINE_S)
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 100_000)


@pytest.fixture
def names(name):
    return [name() for _ in range(6)]


def held_names(sp, names):
    return [name for name in names if sp.lock(name).locked()]


async def acquire_all(client, names):
    return await asyncio.gather(*(client.lock(name, ttl=60).acquire() for name in names))


async def test_releases_after_a_burst_need_no_second_iteration(asp, sp, names):
    """Nobody may await them, and a stopped loop opens no connection."""
    tasks = [asyncio.create_task(held.release()) for held in await acquire_all(asp, names)]
    await asyncio.sleep(0)
    wait_until(lambda: not held_names(sp, names), "the releases", 20)
    await asyncio.gather(*tasks)


async def _leave_blocks_unawaited(url, names, iterations):
    client = AsyncSimpul(url, timeout=DEADLINE_S)
    entered, work_done = asyncio.Semaphore(0), asyncio.Event()

    async def hold(name: str) -> None:
        async with client.lock(name, ttl=60):
            entered.release()
            await work_done.wait()

    for _ in [asyncio.create_task(hold(name)) for name in names]:
        await entered.acquire()
    if iterations:
        work_done.set()
    for _ in range(1, iterations):
        await asyncio.sleep(0)


@pytest.mark.parametrize("loop_factory", [asyncio.new_event_loop, uvloop.new_event_loop], ids=["asyncio", "uvloop"])
@pytest.mark.parametrize("iterations", range(4))
def test_unawaited_blocks_release_their_locks_when_main_returns(urls, sp, names, caplog, *, iterations, loop_factory):
    with asyncio.Runner(loop_factory=loop_factory) as runner:
        runner.run(_leave_blocks_unawaited(urls[0], names, iterations))
    assert (held_names(sp, names), caplog.messages) == ([], [])


def test_release_that_waits_for_unsent_puts_survives_the_shutdown_of_a_task_group(urls, sp, names):
    """The shutdown cancels the release, and the TaskGroup then cancels its retry."""
    client = AsyncSimpul(urls[0], timeout=DEADLINE_S)

    async def put_and_release(holds):
        async with asyncio.TaskGroup() as tasks:
            for key in names:
                tasks.create_task(client.put(key, 1))
            for held in holds:
                tasks.create_task(held.release())

    async def is_offered():
        await asyncio.gather(*(client.put(key, 0) for key in names))
        return client._loop_state().puts._is_offered

    async def main():
        await eventually(is_offered, "the offer to combine puts")
        unawaited = asyncio.create_task(put_and_release(await acquire_all(client, names)))
        await asyncio.sleep(0)
        return unawaited

    asyncio.run(main())
    assert held_names(sp, names) == []

"""Concurrent puts that nobody awaits are sent when their event loop ends, or a warning says that they were not."""

import asyncio
import gc
from collections.abc import Coroutine, Iterator
from contextlib import suppress
from typing import Any

import pytest
import uvloop
from simpul import AsyncSimpul
from simpul.aio import shutdown

from tests.client.transport.scripted_puts import TIMEOUT_S, put_all, store
from tests.harness.network.scripted_server import ScriptedServer, no_timeouts  # noqa: F401 - a fixture
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.usefixtures("no_timeouts")
KEYS = "0123456789"


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[ScriptedServer]:
    monkeypatch.setattr(shutdown, "GRACE_S", DEADLINE_S)
    with ScriptedServer(store) as server:
        yield server


def run(main: Coroutine[Any, Any, Any], loop_factory: Any = asyncio.new_event_loop) -> Any:
    with asyncio.Runner(loop_factory=loop_factory) as runner:
        return runner.run(main)


async def warm_client(server: ScriptedServer) -> AsyncSimpul:
    sp = AsyncSimpul(server.url, timeout=TIMEOUT_S)
    await put_all(sp)
    server.requests.clear()
    return sp


def start_puts(sp: AsyncSimpul) -> list[asyncio.Task[int]]:
    return [asyncio.create_task(sp.put(key, 1)) for key in KEYS]


def stored_keys(server: ScriptedServer) -> str:
    """A key appears once for each request id under which it was sent."""
    stored = set()
    for fields in (request.fields for request in server.requests if request.path == "/cache/put"):
        for position, put in enumerate(fields.get("puts", [fields])):
            if position not in fields.get("cancelled", ()):
                stored.add((put["key"], fields["request_id"]))
    return "".join(sorted(key for key, _ in stored))


@pytest.mark.parametrize("loop_factory", [asyncio.new_event_loop, uvloop.new_event_loop], ids=["asyncio", "uvloop"])
@pytest.mark.parametrize("iterations", range(3))
@pytest.mark.parametrize("state", ["new", "warm", "closed"])
def test_unawaited_puts_are_stored_once_when_main_returns(server, caplog, state, iterations, loop_factory) -> None:
    async def main() -> None:
        sp = AsyncSimpul(server.url, timeout=TIMEOUT_S) if state == "new" else await warm_client(server)
        start_puts(sp)
        for _ in range(iterations):
            await asyncio.sleep(0)
        if state == "closed":
            await sp.close()

    run(main(), loop_factory)
    assert (stored_keys(server), caplog.messages) == (KEYS, [])


@pytest.mark.parametrize("iterations", range(1, 4))
def test_puts_are_stored_although_their_parent_cancels_them_again(server, caplog, iterations: int) -> None:
    async def parent(sp: AsyncSimpul) -> None:
        """Passes on its cancellation, as a TaskGroup and `wait_for` do."""
        tasks = start_puts(sp)
        try:
            await asyncio.wait(tasks)
        finally:
            for _ in range(iterations):
                await asyncio.sleep(0)
            for task in tasks:
                task.cancel()

    async def main() -> asyncio.Task[None]:
        task = asyncio.create_task(parent(await warm_client(server)))
        await asyncio.sleep(0)
        return task

    assert run(main()).cancelled()
    assert (stored_keys(server), caplog.messages) == (KEYS, [])


def test_call_behind_unsent_puts_is_sent_and_all_tasks_stay_cancelled(server) -> None:
    async def main() -> list[asyncio.Task[int]]:
        sp = await warm_client(server)
        return [*start_puts(sp), asyncio.create_task(sp.invalidate("9"))]

    assert all(task.cancelled() for task in run(main()))
    assert "/cache/invalidate" in [request.path for request in server.requests]


@pytest.mark.parametrize("cancelled", [1, 9])
def test_put_that_its_caller_cancels_is_neither_sent_nor_logged(server, caplog, cancelled: int) -> None:
    async def main() -> None:
        tasks = start_puts(await warm_client(server))
        await asyncio.sleep(0)
        for task in tasks[-cancelled:]:
            task.cancel()

    run(main())
    assert (stored_keys(server), caplog.messages) == (KEYS[:-cancelled], [])


def test_puts_that_a_task_group_cancels_are_neither_sent_nor_logged(server, caplog) -> None:
    async def main() -> None:
        sp = await warm_client(server)
        first = asyncio.create_task(sp.put("a", 1))
        with suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                for key in KEYS:
                    group.create_task(sp.put(key, 1))
                await asyncio.sleep(0)
                raise ValueError
        await first

    run(main())
    assert (stored_keys(server), caplog.messages) == ("a", [])


def test_caller_can_cancel_a_put_that_began_during_the_grace_period(server, caplog) -> None:
    async def main() -> None:
        sp = await warm_client(server)
        start_puts(sp)
        await asyncio.sleep(0)
        for task in asyncio.all_tasks() - {asyncio.current_task()}:
            task.cancel()
        late = asyncio.create_task(sp.put("late", 1))
        await asyncio.sleep(0)
        late.cancel()
        await asyncio.wait(asyncio.all_tasks() - {asyncio.current_task()})

    run(main())
    assert (stored_keys(server), caplog.messages) == (KEYS, [])


def test_unconfirmed_puts_are_logged_once_after_the_grace_period(server, caplog, monkeypatch) -> None:
    async def main() -> None:
        start_puts(await warm_client(server))
        server.script = lambda _: b""

    monkeypatch.setattr(shutdown, "GRACE_S", 0)
    run(main())
    assert ["POST /cache/put" in text for text in caplog.messages] == [True]


@pytest.mark.filterwarnings("ignore::ResourceWarning", "ignore:coroutine .* was never awaited")
def test_puts_are_logged_if_their_loop_is_closed_without_running_again(server, caplog) -> None:
    async def main() -> None:
        start_puts(await warm_client(server))

    loop = asyncio.new_event_loop()
    loop.set_exception_handler(lambda *_: None)
    loop.run_until_complete(main())
    loop.close()
    del loop
    gc.collect()
    assert ["POST /cache/put" in text for text in caplog.messages] == [True]

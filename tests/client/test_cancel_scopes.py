"""Clean-up after a cancellation by anyio, whose cancel scopes also cancel every later `await`."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

import anyio
import pytest
from simpul import AlreadyDone, AsyncSimpul
from simpul.transport.call import Call
from starlette.responses import StreamingResponse

from tests.harness.support import DEADLINE_S

Name = Callable[[], str]


@pytest.fixture(autouse=True)
def _requests_wait_before_they_are_sent(monkeypatch: pytest.MonkeyPatch) -> None:
    """As when they need a new connection. On an idle one, a request is written before it can be cancelled."""

    async def call(client: AsyncSimpul, call: Call, send: Any = AsyncSimpul._call, **options: Any) -> Any:
        await anyio.lowlevel.checkpoint()
        return await send(client, call, **options)

    monkeypatch.setattr(AsyncSimpul, "_call", call)


def cancel_after_response(client: AsyncSimpul, path: str, scope: anyio.CancelScope) -> None:
    """The first request to `path` is executed, and its caller is cancelled before it gets the response."""

    async def call(call: Call, send: Callable[..., Awaitable[Any]] = client._call, **options: Any) -> Any:
        reply = await send(call, **options)
        if call.path == path and not scope.cancel_called:
            scope.cancel()
            await anyio.sleep_forever()
        return reply

    client._call = call


async def test_lock_is_released_when_the_client_leaves_a_streaming_response(asp: AsyncSimpul, name: Name) -> None:
    lock, has_streamed = asp.lock(name(), ttl=600), asyncio.Event()

    async def lines() -> Any:
        async with lock:
            yield "first"
            has_streamed.set()
            await anyio.sleep_forever()

    async def receive() -> dict[str, str]:
        await has_streamed.wait()
        return {"type": "http.disconnect"}

    await StreamingResponse(lines())({"type": "http"}, receive, lambda _: asyncio.sleep(0))
    assert not await lock.locked()


@pytest.mark.parametrize("kind", ["locks", "semaphore", "locked", "acquire"])
async def test_every_kind_of_hold_is_released(asp: AsyncSimpul, name: Name, kind: str) -> None:
    resource = name()

    async def work() -> None:
        scope.cancel()
        await anyio.sleep_forever()

    with anyio.CancelScope() as scope:
        if kind == "locked":
            await asp.locked(resource)(work)()
        elif kind == "acquire":
            held = await asp.lock(resource).acquire()
            try:
                await work()
            finally:
                await held.release()
        else:
            async with asp.locks(resource, name()) if kind == "locks" else asp.semaphore(resource, limit=2):
                await work()
    assert (scope.cancelled_caught, await asp.lock(resource).locked()) == (True, False)


async def test_lock_that_was_granted_to_a_cancelled_request_is_released(asp: AsyncSimpul, name: Name) -> None:
    lock = asp.lock(name(), ttl=600)
    with anyio.CancelScope() as scope:
        cancel_after_response(asp, "/lock/acquire", scope)
        await lock.acquire()
    assert (scope.cancelled_caught, await lock.locked()) == (True, False)


async def test_finished_work_of_a_period_is_marked_as_done(asp: AsyncSimpul, name: Name) -> None:
    lock = asp.lock(name(), once="2031-05", wait=0)
    with anyio.CancelScope() as scope:
        async with lock:
            scope.cancel()
    with pytest.raises(AlreadyDone):
        async with lock:
            pass


async def test_message_of_a_cancelled_consume_is_requeued(asp: AsyncSimpul, name: Name) -> None:
    topic = asp.topic(name())
    await topic.publish(1)
    with anyio.CancelScope() as scope:
        cancel_after_response(asp, "/queue/consume", scope)
        await topic.consume()
    assert (scope.cancelled_caught, [message.attempt for message in await topic.consume()]) == (True, [1])


@pytest.mark.parametrize("is_computed", [False, True])
@pytest.mark.parametrize("kind", ["cached", "get_or_put"])
async def test_lease_on_a_cached_value_is_released(asp: AsyncSimpul, name: Name, kind: str, is_computed: bool) -> None:
    key = name()

    async def compute() -> int:
        scope.cancel()
        if not is_computed:
            await anyio.sleep_forever()
        return 1

    with anyio.CancelScope() as scope:
        await (asp.cached(key, ttl=60, compute=60)(compute)() if kind == "cached" else asp.get_or_put(key, compute))
    # A key is also listed while its value is being computed.
    assert await asp.list_keys(key) == ([key] if await asp.get(key, strong=True) else [])


@pytest.mark.parametrize("kind", ["run_workers", "running_workers"])
async def test_workers_finish_their_job_and_the_client_closes(urls: list[str], name: Name, kind: str) -> None:
    client = AsyncSimpul(urls)

    @client.task(name(), keep=60)
    async def pay() -> str:
        scope.cancel()
        await client.put(name(), 1)
        return "paid"

    job = await pay.enqueue()
    with anyio.fail_after(DEADLINE_S), anyio.CancelScope() as scope:
        async with client:
            if kind == "run_workers":
                await client.run_workers()
            async with client.running_workers():
                await anyio.sleep_forever()
    assert not [task for task in asyncio.all_tasks() if task.get_name().startswith("simpul")]
    async with client:
        assert await job.result(wait=0) == "paid"

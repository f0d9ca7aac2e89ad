"""Interrupts each operation that takes a lease, before and after each of its requests. No lease may remain."""

import asyncio
import itertools
from contextlib import AsyncExitStack, suppress

import pytest
from simpul import Simpul

from tests.client.either_client import done, for_client
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


class Interrupted(BaseException):
    """Like KeyboardInterrupt, or the Timeout of gevent."""


async def holding(lock, *changes):
    async with AsyncExitStack() as stack:
        held = await stack.enter_async_context(lock) if hasattr(lock, "__aenter__") else stack.enter_context(lock)
        for change in changes:
            await done(getattr(held, change)())


async def consume(client, name):
    topic = client.topic(name, max_deliveries=3)
    await done(topic.publish(1))
    await done(topic.consume())


def cached(client, name):
    def compute() -> int:
        return 1

    return client.cached(name, ttl=600, compute=60)(for_client(client, compute))()


async def cached_after_a_change_of_type(client, name):
    await done(client.put(name, "no number"))
    await done(cached(client, name))


OPERATIONS = {
    "lock": lambda client, name: holding(client.lock(name)),
    "reentrant": lambda client, name: holding(client.lock(name, reentrant=True)),
    "once": lambda client, name: holding(client.lock(name, once="May")),
    "locks": lambda client, name: holding(client.locks(name, name + "b")),
    "semaphore": lambda client, name: holding(client.semaphore(name, limit=2)),
    "upgrade": lambda client, name: holding(client.lock(name, shared=True), "upgrade", "downgrade"),
    "consume": consume,
    "cached": cached,
    "cached after a change of type": cached_after_a_change_of_type,
    "get_or_put": lambda client, name: client.get_or_put(name, for_client(client, lambda: 1), compute=60),
}


async def run_interrupted(client, operation, name, point):
    """Returns the request at which it was interrupted, or None if the operation has fewer points."""
    points, interrupted, send = itertools.count(), [], client._call

    def is_due(call):
        if not call.is_background and next(points) == point:
            interrupted.append(call)
            return True
        return False

    def blocking_call(call, **_):
        if is_due(call):
            raise Interrupted
        reply = send(call)
        if is_due(call):
            raise Interrupted
        return reply

    async def cancel_if_due(call):
        if is_due(call):
            task.cancel()
            await asyncio.sleep(0)

    async def async_call(call, **_):
        await cancel_if_due(call)
        reply = await send(call)
        await cancel_if_due(call)
        return reply

    async def run():
        with suppress(Interrupted, asyncio.CancelledError):
            await done(operation(client, name))

    client._call = blocking_call if isinstance(client, Simpul) else async_call
    others = asyncio.all_tasks()
    task = asyncio.create_task(run())
    await task
    await asyncio.gather(*asyncio.all_tasks() - others, return_exceptions=True)
    del client._call
    return next(iter(interrupted), None)


@pytest.mark.parametrize("operation", OPERATIONS.values(), ids=OPERATIONS)
async def test_interrupted_operation_leaves_no_lease(client, sp, name, operation):
    for point in itertools.count():
        resource = name() + "."
        call = await run_interrupted(client, operation, resource, point)
        if call is None:
            break
        assert not sp.lock(resource).locked(), (point, call)
        assert not sp.topic(resource).status().inflight, (point, call)
        # A blocking read ends with its caller, and only its response has the token. The cache guide says so.
        if client is not sp or call.path != "/cache/get" or point % 2 == 0:
            # A key is also listed while its value is being computed.
            assert sp.get(resource, strong=True) or not sp.list_keys(resource), (point, call)
    assert point >= 4


async def test_close_waits_for_the_release_of_a_cancelled_lookup(asp, sp, name, monkeypatch):
    monkeypatch.setattr("simpul.aio.base_client.RELEASE_TIMEOUT_S", DEADLINE_S)
    key, send = name() + ".", asp._call

    async def cancel_after_response(call, **_):
        reply = await send(call)
        lookup.cancel()
        return reply

    asp._call = cancel_after_response
    lookup = asyncio.create_task(cached(asp, key))
    await asyncio.wait([lookup])
    await asp.close()
    assert (lookup.cancelled(), sp.list_keys(key)) == (True, [])

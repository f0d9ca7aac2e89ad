"""Interrupts each operation that takes a lease, before and after each of its requests. No lease may remain."""

import asyncio
import itertools
from contextlib import suppress

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.aio.wire import Connection

from tests.client.either_client import done
from tests.client.operations import OPERATIONS, cached
from tests.harness.network.scripted_server import ScriptedServer
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]


class Interrupted(BaseException):
    """Like KeyboardInterrupt, or the Timeout of gevent."""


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
@pytest.mark.each_value
async def test_interrupted_operation_leaves_no_lease(client, sp, name, operation):
    for point in itertools.count():
        resource = name() + "."
        call = await run_interrupted(client, operation, resource, point)
        if call is None:
            break
        assert not sp.lock(resource).locked(), (point, call)
        assert not sp.topic(resource).status().inflight, (point, call)
        # Only a read's response has the token. Blocking code loses it; for async code, see the next test.
        if call.path != "/cache/get" or point % 2 == 0:
            # A key is also listed while its value is being computed.
            assert sp.get(resource, strong=True) or not sp.list_keys(resource), (point, call)
    assert point >= 4


@pytest.mark.parametrize("operation", ["cached", "get_or_put"])
@pytest.mark.parametrize("moment", ["in flight", "on arrival", "within the response", "after the response"])
async def test_cancelled_lookup_has_released_its_lease_when_the_client_is_closed(
    asp, sp, name, monkeypatch, *, operation, moment
):
    monkeypatch.setattr("simpul.aio.fill_leases._GRACE_S", DEADLINE_S)
    monkeypatch.setattr("simpul.aio.connections.RELEASE_TIMEOUT_S", DEADLINE_S)
    key, receive, late = name() + ".", Connection.data_received, []

    def cancel_at_lease(connection, data):
        if b"fill_token" not in data or lookup.cancelling():
            receive(connection, data)
            return
        split = {"within the response": len(data) - 1, "after the response": len(data)}.get(moment, 0)
        if split:
            receive(connection, data[:split])
        lookup.cancel()
        if moment == "in flight":
            late.append((connection, data))
        elif data[split:]:
            receive(connection, data[split:])

    monkeypatch.setattr(Connection, "data_received", cancel_at_lease)
    lookup = asyncio.create_task(OPERATIONS[operation](asp, key))
    await asyncio.wait([lookup])
    for connection, data in late:
        receive(connection, data)
    await asp.close()
    assert (lookup.cancelled(), sp.list_keys(key)) == (True, [])


async def test_cancelled_lookups_at_a_silent_node_keep_a_bounded_number_of_connections_and_tasks():
    with ScriptedServer(lambda _: b"") as server:
        others = asyncio.all_tasks()
        async with AsyncSimpul(server.url, max_connections=1, timeout=DEADLINE_S) as client:
            for sent in range(4):
                lookups = [asyncio.create_task(cached(client, "key")) for _ in range(10)]
                await asyncio.to_thread(wait_until, lambda sent=sent: len(server.requests) > sent, "the request")
                for lookup in lookups:
                    lookup.cancel()
                await asyncio.wait(lookups)
                assert len(asyncio.all_tasks() - others) <= 2
        assert (len(server.requests), asyncio.all_tasks() - others) == (4, set())
        wait_until(lambda: len(server.closed) == 4, "closed connections")

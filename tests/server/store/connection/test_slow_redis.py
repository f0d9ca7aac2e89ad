"""Redis becomes slow just after a busy stretch. It is a model here, on virtual time."""

import asyncio
from collections import Counter

import pytest

from simpul_server.errors import SimpulError
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.connection.multiplexer import Multiplexer
from tests.harness.in_process.virtual_time import VIRTUAL_TIME

CALL = b"c"


@pytest.fixture
def anyio_backend():
    return VIRTUAL_TIME


class ModelRedis:
    """The transport to a server that takes `call_s` for each call."""

    def __init__(self, distance_s):
        self.call_s, self._distance_s, self._free_at_s = 0.00002, distance_s, 0.0
        self.shared = Multiplexer(address="here", in_flight_max=10_000, timeout_s=2.0, on_lost=lambda _: None)
        self.shared._is_readable = lambda: False
        self.shared.attach(self)

    def set_protocol(self, _): ...
    def abort(self): ...

    def write(self, data):
        loop = asyncio.get_running_loop()
        for _ in data:
            self._free_at_s = max(self._free_at_s, loop.time()) + self.call_s
            loop.call_at(self._free_at_s + self._distance_s, self.shared.data_received, b":1\r\n")


async def load(redis, seconds):
    """Run 400 clients. Return the counts of their results and the longest latency."""
    loop, results, longest_s = asyncio.get_running_loop(), Counter(), 0.0
    ends_s = loop.time() + seconds

    async def client(priority):
        nonlocal longest_s
        while (began_s := loop.time()) < ends_s:
            try:
                code = await redis.shared.send(CALL, priority)
            except SimpulError as error:
                code = error.code
            results[code] += 1
            longest_s = max(longest_s, loop.time() - began_s)
            if code != 1:
                await asyncio.sleep(0.5)

    await asyncio.gather(*(client(priority) for priority in (CallPriority.NEW_REQUEST, CallPriority.COMPLETION) * 200))
    return results, longest_s


async def slowed(redis, per_s):
    await redis.shared.send(CALL)
    asyncio.get_running_loop().call_later(0.1, setattr, redis, "call_s", 1 / per_s)
    return await load(redis, 5)


async def test_at_50_calls_a_second_every_call_is_answered_or_refused_unsent_within_3_s():
    results, longest_s = await slowed(ModelRedis(0.0005), 50)
    assert results.keys() == {1, "store_busy"}
    assert longest_s < 3


async def test_very_slow_redis_keeps_latency_bounded_and_still_serves_the_nodes_own_calls():
    redis = ModelRedis(0.0005)
    slowing = asyncio.ensure_future(slowed(redis, 5))
    await asyncio.sleep(0.2)
    assert await redis.shared.send(CALL) == 1
    results, longest_s = await slowing
    assert results.keys() == {1, "store_busy", "outcome_unknown"}
    assert longest_s < 3


async def test_a_distant_redis_is_kept_busy():
    results, _ = await load(ModelRedis(0.04), 1)
    assert results[1] > 0.7 * 400 / 0.04


@pytest.mark.parametrize(("round_trip_s", "is_mostly_refused"), [(0.08, False), (0.12, True)])
async def test_idle_redis_more_than_100_ms_away_is_taken_for_overloaded(round_trip_s, is_mostly_refused):
    """docs/operate/zones.md states this limit."""
    redis = ModelRedis(round_trip_s)
    await redis.shared.send(CALL)
    results, _ = await load(redis, 1)
    if is_mostly_refused:
        assert results["store_busy"] > results[1]
    else:
        assert results.keys() == {1}

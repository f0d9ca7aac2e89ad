"""Redis becomes slow just after a busy stretch. It is a model here, on virtual time."""

import asyncio
from collections import Counter

import pytest

from simpul_server.errors import SimpulError
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.connection.multiplexer import Multiplexer
from tests.harness.virtual_time import VIRTUAL_TIME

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
    """What 400 clients hear, and after how long at most."""
    loop, heard, longest_s = asyncio.get_running_loop(), Counter(), 0.0
    ends_s = loop.time() + seconds

    async def client(rank):
        nonlocal longest_s
        while (began_s := loop.time()) < ends_s:
            try:
                code = await redis.shared.send(CALL, rank)
            except SimpulError as error:
                code = error.code
            heard[code] += 1
            longest_s = max(longest_s, loop.time() - began_s)
            if code != 1:
                await asyncio.sleep(0.5)

    await asyncio.gather(*(client(rank) for rank in (Rank.BEGINNING, Rank.ENDING) * 200))
    return heard, longest_s


async def slowed(redis, per_s):
    await redis.shared.send(CALL)
    asyncio.get_running_loop().call_later(0.1, setattr, redis, "call_s", 1 / per_s)
    return await load(redis, 5)


async def test_at_50_calls_a_second_every_call_is_answered_or_refused_unsent_within_3_s():
    heard, longest_s = await slowed(ModelRedis(0.0005), 50)
    assert heard.keys() == {1, "store_busy"}
    assert longest_s < 3


async def test_a_redis_that_is_slower_still_keeps_nobody_longer_and_still_answers_the_node():
    redis = ModelRedis(0.0005)
    slowing = asyncio.ensure_future(slowed(redis, 5))
    await asyncio.sleep(0.2)
    assert await redis.shared.send(CALL) == 1
    heard, longest_s = await slowing
    assert heard.keys() == {1, "store_busy", "outcome_unknown"}
    assert longest_s < 3


async def test_a_distant_redis_is_kept_busy():
    heard, _ = await load(ModelRedis(0.04), 1)
    assert heard[1] > 0.7 * 400 / 0.04

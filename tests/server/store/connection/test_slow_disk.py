"""A Redis that fsyncs each write is slow because of its disk, or because of its load. It is a model on virtual time."""

import asyncio
from collections import Counter

import pytest

from simpul_server.errors import SimpulError
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.connection.multiplexer import Multiplexer
from tests.harness.in_process.virtual_time import VIRTUAL_TIME

CALL = b"c"
SERVED = 1


@pytest.fixture
def anyio_backend():
    return VIRTUAL_TIME


class FsyncingRedis:
    """The transport to a server that runs the calls which it has read, fsyncs once, and then replies to all."""

    def __init__(self, fsync_s, calls_per_read=1000):
        self.fsync_s, self.call_s, self.stall_s = fsync_s, 0.00002, 0.0
        self._calls_per_read, self._busy_s = calls_per_read, 0.0
        self._unread, self._serving = [], None
        self.shared = Multiplexer(address="here", in_flight_max=10_000, timeout_s=2.0, on_lost=lambda _: None)
        self.shared._is_readable = lambda: False
        self.shared.attach(self)
        self.shared.expect_fsyncs(timeout_s=2.5, held_s_max=2.5)

    def set_protocol(self, _): ...
    def get_extra_info(self, _): ...
    def abort(self): ...

    def write(self, data):
        self._unread += data.replace(b"*2\r\n$4\r\nINFO\r\n$12\r\ncommandstats\r\n", b"i")
        if self._serving is None or self._serving.done():
            self._serving = asyncio.ensure_future(self._serve())

    async def _serve(self):
        while commands := self._unread[: self._calls_per_read]:
            del self._unread[: len(commands)]
            busy_before_s, stall_s, self.stall_s = self._busy_s, self.stall_s, 0.0
            replies = b"".join(map(self._run, commands))
            await asyncio.sleep(self._busy_s - busy_before_s + self.fsync_s + stall_s)
            self.shared.data_received(replies)

    def _run(self, command):
        if command == CALL[0]:
            self._busy_s += self.call_s
            return b":1\r\n"
        text = b"# Commandstats\r\ncmdstat_evalsha:calls=1,usec=%d,usec_per_call=1\r\n" % (self._busy_s * 1e6)
        return b"$%d\r\n%b\r\n" % (len(text), text)


async def load(redis, callers, seconds):
    """Returns the latencies of the calls, by their result."""
    loop, results = asyncio.get_running_loop(), {}
    ends_s = loop.time() + seconds

    async def caller(number):
        await asyncio.sleep(number / 10_000)
        while (began_s := loop.time()) < ends_s:
            try:
                result = await redis.shared.send(CALL, CallPriority.NEW_REQUEST)
            except SimpulError as error:
                result = error.code
            results.setdefault(result, []).append(loop.time() - began_s)
            await asyncio.sleep(0.001 if result == SERVED else 0.5)

    await asyncio.gather(*map(caller, range(callers)))
    return results


@pytest.mark.parametrize(("fsync_s", "callers"), [(0.06, 48), (0.06, 256), (0.06, 1000), (0.005, 256), (0.25, 48)])
async def test_slow_disk_refuses_nothing_and_callers_share_its_fsyncs(fsync_s, callers):
    redis = FsyncingRedis(fsync_s)
    assert (await load(redis, callers, 5)).keys() == {SERVED}
    latencies = (await load(redis, callers, 2))[SERVED]
    assert sorted(latencies)[len(latencies) // 2] < 8 * fsync_s


@pytest.mark.parametrize("callers", [5, 256])
@pytest.mark.parametrize(("fsync_s", "call_s"), [(0.0002, 0.0001), (0.06, 0.00002)], ids=["busy Redis", "slow disk"])
async def test_stalls_of_two_seconds_only_delay_calls(fsync_s, call_s, callers):
    redis = FsyncingRedis(fsync_s)
    redis.call_s = call_s
    for at_s in (0.5, 4):
        asyncio.get_running_loop().call_later(at_s, setattr, redis, "stall_s", 2.0)
    results = await load(redis, callers, 6.5)
    assert results.keys() == {SERVED}
    assert max(results[SERVED]) > 2


@pytest.mark.parametrize("fsync_s", [0.0002, 0.06])
async def test_overload_of_a_redis_that_fsyncs_is_still_refused_early_and_unsent(fsync_s):
    redis = FsyncingRedis(fsync_s)
    await load(redis, 30, 0.5)
    redis.call_s = 1 / 50
    assert (await load(redis, 400, 4)).keys() == {SERVED, "store_busy"}
    results = await load(redis, 400, 4)
    assert results.keys() == {SERVED, "store_busy"}
    assert max(results[SERVED] + results["store_busy"]) < 1.2


async def test_calls_beyond_the_throughput_of_the_disk_are_refused_unsent():
    """Redis reads only one large value for each fsync."""
    results = await load(FsyncingRedis(0.06, calls_per_read=1), 400, 15)
    counts = Counter({result: len(latencies) for result, latencies in results.items()})
    assert counts.keys() == {SERVED, "store_busy"}
    assert counts[SERVED] > 0.8 * 15 / 0.06
    assert max(results[SERVED] + results["store_busy"]) < 5

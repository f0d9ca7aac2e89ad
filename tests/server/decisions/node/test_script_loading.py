"""A script set is staged while clients use the connection. Redis is a model here, on virtual time."""

import asyncio
from unittest.mock import Mock

import hiredis
import pytest

from simpul_server.decisions.node.script_loader import _load_all
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.connection.link import Link
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.lua_build.bundle import shipped
from tests.harness.in_process.virtual_time import VIRTUAL_TIME

SCRIPTS = list(shipped().scripts.values())


@pytest.fixture
def anyio_backend():
    return VIRTUAL_TIME


class CompilingRedis(asyncio.Transport):
    """The transport to a server whose time for a call grows with the call's size."""

    def __init__(self, bytes_per_s, distance_s):
        self._bytes_per_s, self._distance_s, self._free_at_s = bytes_per_s, distance_s, 0.0
        self._reader = hiredis.Reader()
        self.loaded = []
        self.shared = Multiplexer(address="here", in_flight_max=10_000, timeout_s=2.0, on_lost=lambda _: None)
        self.shared._is_readable = lambda: False
        self.shared.attach(self)

    def set_protocol(self, _): ...

    def write(self, data):
        loop = asyncio.get_running_loop()
        self._reader.feed(data)
        while command := self._reader.gets():
            self.loaded += command[2:]
            self._free_at_s = max(self._free_at_s, loop.time()) + len(command[-1]) / self._bytes_per_s
            loop.call_at(self._free_at_s + self._distance_s, self.shared.data_received, b":1\r\n")

    def link(self, *, is_up):
        settings = Mock(memory_percent_max=85, lease_memory_percent_max=95)
        link = Link(Mock(), "here", settings, Mock(), Mock(), server_at=Mock())
        link._attached, link._multiplexer = self.shared, self.shared if is_up else None
        return link


async def test_staging_on_a_busy_machine_refuses_no_client_call():
    redis = CompilingRedis(bytes_per_s=1_000_000, distance_s=0.0005)
    loading = asyncio.create_task(_load_all(SCRIPTS, redis.link(is_up=True)))

    async def client():
        while not loading.done():
            async with asyncio.timeout(0.5):
                await redis.shared.send(hiredis.pack_command(("PING",)), CallPriority.NEW_REQUEST)
            await asyncio.sleep(0.02)

    await asyncio.gather(*(client() for _ in range(5)))
    assert redis.loaded == [script.source.encode() for script in SCRIPTS]


@pytest.mark.parametrize(("is_up", "limit_s"), [(False, 0.3), (True, 1.5)], ids=["admission", "staging"])
async def test_scripts_reach_a_distant_redis_in_few_round_trips(is_up, limit_s):
    redis = CompilingRedis(bytes_per_s=50_000_000, distance_s=0.04)
    async with asyncio.timeout(limit_s):
        assert await _load_all(SCRIPTS, redis.link(is_up=is_up), is_urgent=not is_up) == (None, "")

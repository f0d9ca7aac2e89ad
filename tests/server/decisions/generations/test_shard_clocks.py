"""Behind a sharding proxy, the partitions of one address have several clocks."""

import asyncio
from types import SimpleNamespace

import pytest

from simpul_server.decisions.generations import clock_control
from simpul_server.decisions.replicated.state import State
from simpul_server.keys import Keys
from simpul_server.store.scripts import trusted_time

PARTITIONS = Keys("simpul").partitions
NOW_S = 1_800_000_000


class ShardingProxy:
    """The odd partitions are on a shard whose clock is `ahead_s` ahead."""

    address, is_up = "proxy", True

    def __init__(self, ahead_s):
        self.ahead_s, self.calls = ahead_s, 0
        primaries = SimpleNamespace(
            links=[self], is_cluster=False, has_one_address=True, partitions_of=lambda _: PARTITIONS
        )
        machine = SimpleNamespace(state=State())
        self.clocks = clock_control.ClockControl(machine, primaries, trusted_time.TrustedTime(), is_on=True)

    def time_s(self, partition):
        return NOW_S + self.ahead_s * (partition.number % 2)

    async def execute(self, *call):
        self.calls += 1
        return [self.time_s(next(partition for partition in PARTITIONS if partition.fence == call[-1])), 0]

    async def execute_all(self, calls):
        return [await self.execute(*call) for call in calls]

    async def poll(self):
        running = asyncio.all_tasks()
        self.clocks.poll()
        await asyncio.wait(asyncio.all_tasks() - running)

    def refusing(self):
        return [p for p in PARTITIONS if self.clocks.time.is_ahead(p, self.time_s(p) * 1000)]


@pytest.fixture(autouse=True)
def stopped_clock(monkeypatch):
    for module in (clock_control, trusted_time):
        monkeypatch.setattr(module, "steady_s", lambda: 100.0)


@pytest.mark.parametrize("ahead_s", [2, -2])
async def test_a_constant_offset_between_shards_is_no_jump_but_a_later_step_of_one_shard_is(ahead_s):
    proxy = ShardingProxy(ahead_s)
    await proxy.clocks.read(proxy)
    await proxy.poll()
    assert not proxy.refusing()
    assert not proxy.clocks.has_jump

    proxy.ahead_s += 2
    await proxy.poll()
    assert proxy.refusing() == list(PARTITIONS[1::2])
    assert (proxy.clocks.jump_ms(PARTITIONS[::2]), proxy.clocks.jump_ms(PARTITIONS[1::2])) == (None, 2000)


async def test_clocks_that_agree_are_polled_with_one_call_and_a_full_read_finds_a_shard_that_left_them():
    proxy = ShardingProxy(0)
    await proxy.clocks.read(proxy)
    proxy.calls = 0
    await proxy.poll()
    assert proxy.calls == 1

    proxy.ahead_s = 2
    await proxy.clocks.read(proxy)
    assert proxy.clocks.has_jump

"""The hourly sweep of indexes on several primaries."""

import asyncio
from contextlib import closing
from typing import Any

import pytest

from simpul_server.duties import index_sweep
from simpul_server.duties.index_sweep import IndexSweep
from simpul_server.error_registry import StoreLoading
from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.harness.support import RedisServer, eventually


class LoadingLink(DirectLink):
    refusals = 0

    async def send(self, *_: Any) -> Any:
        self.refusals += 1
        await asyncio.sleep(0)
        raise StoreLoading


async def test_failing_primary_is_retried_while_the_others_are_swept_once(
    server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(index_sweep, "CHECK_EVERY_S", 0.01)
    with closing(DirectLink(server.port)) as healthy, closing(LoadingLink(server.port)) as failing:
        node = await DirectNode(healthy).begin()
        partitions, partition = node.keys.partitions, node.keys.partition_of(b"k")
        await node.ask("/cache/put", key="k", value=1, tags=["t"])
        healthy.ask("DEL", partition.cache + b"k")
        assert healthy.ask("EXISTS", partition.tag + b"t")
        primaries: Any = node.scripts.primaries
        primaries.table[0], primaries.links = failing, [failing, healthy]
        primaries.partitions_of = {failing: partitions[:1], healthy: partitions[1:]}.get
        sweep = IndexSweep(node.caches, lambda: partitions)
        sweep.start()
        await eventually(lambda: failing.refusals >= 3, "retries at the failing primary")
        await sweep.stop()
        node.subscriber.close()
        assert not healthy.ask("EXISTS", partition.tag + b"t")
        assert node.scripts.calls.count("queue.sweep_reserving") == len(partitions) - 1

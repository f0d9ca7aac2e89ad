"""Redis is slower than its callers: what a node accepts stays fast, and the rest is refused at once."""

import asyncio
from pathlib import Path
from statistics import median, quantiles

import pytest

from tests.cluster.overload.overload import CALL_S, Clients, SlowRedis, measure
from tests.harness.support import NodeProcess, RedisServer, cluster, wait_until

AFTER_S = 2.0
AFTERWARDS = 200


def generation(node: NodeProcess) -> int:
    return int(node.get("/raft/state").json["generation"])


async def put_some(port: int) -> list[int]:
    clients = Clients(port)
    heard = await asyncio.gather(*map(clients.put, range(AFTERWARDS)))
    clients.close()
    return [one.status for one in heard]


@pytest.mark.slow
def test_twice_the_load_that_redis_can_take_slows_nobody_who_is_accepted(tmp_path: Path, server: RedisServer) -> None:
    slow = SlowRedis(server)
    try:
        with cluster(tmp_path, slow.url, nodes=1) as (node,):
            before = generation(node)
            slow.call_s = CALL_S
            found = asyncio.run(measure(node.port, times=2.0, seconds=5.0))
            assert quantiles([one.took_s for one in found.accepted], n=100)[98] < 1
            assert len(found.accepted) > found.capacity_per_s * 5 / 3, "Redis is put to use"
            assert {one.status for one in found.refused} == {503}
            assert median(one.took_s for one in found.refused) < 0.1
            assert len({one.retry_after for one in found.refused}) > 1, "they do not come again at once"
            assert b'simpul_limits_met_total{limit="store"} 0.0' not in node.get("/metrics").body
            slow.call_s = 0.0
            wait_until(lambda: set(asyncio.run(put_some(node.port))) == {200}, "all to be accepted", AFTER_S)
            assert node.post("/lock/acquire", {"resource": "r", "owner": "o"}).status == 200
            assert generation(node) == before, "the node's own calls were answered"
    finally:
        slow.stop()

"""A smoke test of the simulator: three nodes in one process survive a crash of the leader."""

import asyncio
from typing import Any

from tests.simulator.http import Http
from tests.simulator.timed import TimedCluster, on_virtual_time


async def _acquire(url: str, owner: str) -> Any:
    http = Http(url)
    while True:
        answer = await http.post("/lock/acquire", {"resource": "r", "owner": owner, "ttl_ms": 1_000, "timeout": 20})
        if answer.status == 200:
            return answer.json
        await asyncio.sleep(0.1)


@on_virtual_time
def test_locks_are_granted_again_after_a_crash_of_the_leader(cluster: TimedCluster) -> None:
    first, other, _ = cluster.leader_and_followers()
    granted = cluster.result(cluster.begin(_acquire(first.url, "alice")))
    first.node.crash()
    again = cluster.result(cluster.begin(_acquire(other.url, "bob")))
    assert again["token"] > granted["token"]
    assert cluster.leader_and_followers()[0] is not first
    assert not [defect for one in cluster.nodes for defect in one.node.machine.defects]

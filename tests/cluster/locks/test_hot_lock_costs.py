"""What one more waiter, the console and Prometheus cost Redis does not depend on the length of a wait queue."""

import re
from collections.abc import Callable
from itertools import count

import pytest

from simpul_server.limits import LOCK_WAITERS_SHOWN_MAX
from tests.simulator.timed import TimedCluster, on_virtual_time

WAITERS = 3 * LOCK_WAITERS_SHOWN_MAX
OTHER_READS_MAX = 10


def hash_reads(cluster: TimedCluster, action: Callable[[], object]) -> int:
    """The HGET commands of an action. A script needs one for each waiter that it reads."""
    cluster.redis.command("CONFIG RESETSTAT")
    action()
    calls = re.search(rb"cmdstat_hget:calls=(\d+)", cluster.redis.command("INFO commandstats"))
    assert calls
    return int(calls[1])


@pytest.mark.slow
@on_virtual_time
def test_hot_lock_is_explored_and_shown_without_reading_its_whole_queue(cluster: TimedCluster) -> None:
    node, numbers = cluster.replace_with_one_node(), count()

    def add_waiters(waiters: int) -> None:
        for _ in range(waiters):
            node.begin_post("/lock/acquire", {"resource": "hot", "owner": f"w{next(numbers)}", "timeout": 100})
        cluster.pass_time(0.1)

    node.ok("/lock/acquire", resource="hot", owner="alice", ttl_ms=600_000)
    cluster.pass_time(65)
    for _ in range(WAITERS // 20):
        add_waiters(20)
    assert b'simpul_lock_blocked_seconds{lock="hot"}' in node.get("/metrics").body
    overview = node.get("/locks/waits").json
    assert (overview["told"], overview["more"]) == (WAITERS, True)
    assert [wait["position"] for wait in overview["waits"]] == list(range(1, LOCK_WAITERS_SHOWN_MAX + 1))

    reads = {
        "one more waiter": hash_reads(cluster, lambda: add_waiters(1)),
        "/metrics": hash_reads(cluster, lambda: node.get("/metrics")),
        "/locks": hash_reads(cluster, lambda: node.get("/locks")) - LOCK_WAITERS_SHOWN_MAX,
        "/locks/waits": hash_reads(cluster, lambda: node.get("/locks/waits")) - len(overview["waits"]),
    }
    assert max(reads.values()) <= OTHER_READS_MAX, reads

"""A Redis with `appendfsync always` on a slow disk delays requests, and refuses none."""

import asyncio
from collections import Counter

from simpul import AsyncSimpul

from tests.harness.metrics import metric
from tests.harness.redis.simulated_disk import DiskServer, cut_power
from tests.harness.support import DEFAULT_FLAVOUR, cluster

CALLERS = 256


async def lock_and_release(url: str, callers: int) -> Counter[int]:
    """Returns how many locks each caller got."""
    granted = Counter[int]()

    async def caller(number: int) -> None:
        for _ in range(3):
            async with sp.lock(f"lock-{number}", ttl=600):
                granted[number] += 1

    async with AsyncSimpul(url) as sp:
        await asyncio.gather(*map(caller, range(callers)))
    return granted


def test_fsyncs_of_60_ms_cause_no_refusal(tmp_path):
    """The clients would repeat a refused request, so the node's count decides."""
    redis = DiskServer(tmp_path / "redis", DEFAULT_FLAVOUR, "--appendonly", "yes", "--appendfsync", "always").start()
    try:
        with cluster(tmp_path, redis.url, 1, SIMPUL_STORE_WAIT_MS="100") as (node,):
            redis.disk.set_fsync_ms(60)
            assert asyncio.run(lock_and_release(node.url, CALLERS)) == dict.fromkeys(range(CALLERS), 3)
            assert metric(node, 'simpul_limits_met_total{limit="store"}') == 0
    finally:
        cut_power(redis)

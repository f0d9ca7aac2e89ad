"""A Redis with `appendfsync always` on a slow disk delays requests, and by default refuses none."""

import asyncio
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed

from simpul import AsyncSimpul

from simpul_server.store.connection.congestion import CALLS_NEARBY_MAX
from tests.harness.metrics import metric
from tests.harness.redis.simulated_disk import DiskServer, cut_power
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, cluster, redis_server

CALLERS = 256
ALWAYS = ("--appendonly", "yes", "--appendfsync", "always")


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
    redis = DiskServer(tmp_path / "redis", DEFAULT_FLAVOUR, *ALWAYS).start()
    try:
        with cluster(tmp_path, redis.url, 1, SIMPUL_STORE_WAIT_MS="") as (node,):
            redis.disk.set_fsync_ms(60)
            assert asyncio.run(lock_and_release(node.url, CALLERS)) == dict.fromkeys(range(CALLERS), 3)
            assert metric(node, 'simpul_limits_met_total{limit="store"}') == 0
    finally:
        cut_power(redis)


def test_explicit_wait_limit_also_applies_while_redis_may_wait_for_its_disk(tmp_path):
    """The calls that were sent end only with the store's timeout, which is DEADLINE_S here."""
    callers = 2 * CALLS_NEARBY_MAX
    with (
        redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *ALWAYS) as redis,
        cluster(tmp_path, redis.url, 1, SIMPUL_STORE_WAIT_MS="100") as (node,),
        ThreadPoolExecutor(callers) as pool,
    ):
        redis.pause()
        try:
            puts = [pool.submit(node.post, "/cache/put", {"key": "k", "value": number}) for number in range(callers)]
            first = next(as_completed(puts, timeout=DEADLINE_S / 2))
        finally:
            redis.resume()
        assert first.result().json["code"] == "store_busy"

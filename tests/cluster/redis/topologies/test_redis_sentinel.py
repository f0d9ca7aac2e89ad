"""A primary found by sentinels: every operation works, and a failover is followed."""

import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from tests.cluster.write_probes import puts, serves_from
from tests.harness.clients.traffic import consume_all, load, run_by_hand, use_every_operation
from tests.harness.redis.redis_servers import SERVICE, Watched, ask, watched
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, cluster, wait_until


def kill_the_primary(redis: Watched) -> None:
    redis.primary.kill()


def ask_for_a_failover(redis: Watched) -> None:
    ask(redis.sentinels[0], "SENTINEL", "FAILOVER", SERVICE)


def is_ready(node: NodeProcess) -> bool:
    return node.get("/readyz").status == 200


def reads(node: NodeProcess, value: Any) -> bool:
    return bool(node.post("/cache/get", {"key": "near"}).json["value"] == value)


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(("fail", "flavour"), [(kill_the_primary, DEFAULT_FLAVOUR), (ask_for_a_failover, "redis-7")])
def test_a_failover_is_followed_and_no_call_is_sent_twice(
    tmp_path: Path, flavour: str, fail: Callable[[Watched], None]
) -> None:
    with watched(tmp_path / "redis", flavour) as redis, cluster(tmp_path, redis.url, nodes=1) as (node,):
        use_every_operation(node, "before")
        with load(node, "t") as answers:
            wait_until(lambda: answers.statuses[200] > 50, "some traffic")
            fail(redis)
            wait_until(lambda: serves_from(node, redis.replica.port), "the replica to serve as primary")
            redis.set_timeout(60_000)
        assert set(answers.statuses) <= {200, 503, 504}
        found = consume_all(node, "t")
        assert len(found) == len(set(found)), "a publish ran twice"
        never_sent = {number for number, status in answers.published.items() if status == 503}
        assert not never_sent & set(found), "what was refused as not sent has run"
        use_every_operation(node, "after")


@pytest.mark.needs_server("redis-7")
def test_with_two_replicas_writes_go_on_after_the_primary_died(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", "redis-7", 2) as redis, cluster(tmp_path, redis.url) as nodes:
        redis.primary.kill()
        wait_until(lambda: not puts(nodes[0]), "the loss to be noticed")
        for node in nodes:
            wait_until(partial(puts, node), "writes without the old primary")
        # On a busy machine the sentinels may fail over twice.
        served = {line.split()[-1] for line in nodes[0].log.read_text().splitlines() if " is up: " in line}
        assert {node.get("/raft/state").json["generation"] for node in nodes} == {len(served)}, "one for each primary"


@pytest.mark.release
def test_invalidations_reach_other_nodes_through_the_new_primary(tmp_path: Path) -> None:
    """The old primary hangs, comes back, and still takes itself for the primary."""
    with (
        watched(tmp_path / "redis", DEFAULT_FLAVOUR) as redis,
        cluster(tmp_path, redis.url, SIMPUL_STORE_TIMEOUT_MS="2000") as nodes,
    ):
        one, two, _ = nodes
        if shutil.which("redis-cli"):
            assert int(run_by_hand(redis.url, "cache.put", "key=by-hand", "value=1")), "a version"
            assert one.post("/cache/get", {"key": "by-hand"}).json["value"] == 1
        else:
            print("evalsha not run: no redis-cli on this machine (Debian: redis-tools)")
        ask(redis.primary, "ACL", "SETUSER", "default", "-slaveof", "-replicaof")  # a demotion would end subscriptions
        redis.primary.pause()
        for node in nodes:
            wait_until(partial(serves_from, node, redis.replica.port), "the new primary to serve")
        redis.set_timeout(60_000)
        redis.primary.resume()
        for node in nodes:
            wait_until(partial(is_ready, node), "the subscription")
        for value in range(5):
            one.post("/cache/put", {"key": "near", "value": value})
            wait_until(partial(reads, two, value), "the invalidation")
        assert ask(redis.primary, "INFO", "replication")["role"] == "master", "the old primary has not been demoted yet"
        assert {node.post("/cache/put", {"key": "near", "value": "end"}).status for node in nodes} == {200}
        wait_until(partial(reads, two, "end"), "the last invalidation")


def test_a_node_that_reaches_no_sentinel_lists_the_addresses_it_tried(tmp_path: Path) -> None:
    node = NodeProcess(tmp_path, "redis+sentinel://127.0.0.1:1,127.0.0.1:2/orders")
    try:
        node.start(ready=False)
        wait_until(lambda: "no sentinel names" in node.get("/readyz").json["detail"], "the reason")
        assert "127.0.0.1:1" in node.get("/readyz").json["detail"]
    finally:
        node.stop()

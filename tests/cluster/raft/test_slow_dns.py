"""Nodes find each other and their sentinels although a name lookup takes longer than a heartbeat may."""

import subprocess
from functools import partial
from pathlib import Path

import pytest

from tests.cluster.write_probes import puts, serves_from
from tests.harness.nodes.raft_cluster import kill, leader_of, others
from tests.harness.redis.redis_servers import watched
from tests.harness.support import DEFAULT_FLAVOUR, founders, running, wait_until
from tests.simulator.redis import determinism


@pytest.mark.release
@pytest.mark.skipif(bool(determinism.skip_reason()), reason="it needs Linux and a C compiler")
def test_elections_and_a_redis_failover_work_with_slow_dns(tmp_path: Path) -> None:
    library = tmp_path / "slow_dns.so"
    subprocess.run(
        ["cc", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("slow_dns.c"), "-ldl"], check=True
    )
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        nodes = founders(tmp_path, redis.url, LD_PRELOAD=str(library))
        for node in nodes:
            node.env["SELF_URL"] = node.url
            for name in ("PEERS", "SELF_URL", "REDIS_URL"):
                node.env[name] = node.env[name].replace("127.0.0.1", "localhost")
            node.url = node.env["SELF_URL"]
        with running(nodes):
            leader = leader_of(nodes)
            wait_until(partial(puts, leader), "a write")
            kill(leader)
            redis.primary.kill()
            for node in others(nodes, leader):
                wait_until(partial(serves_from, node, redis.replica.port), "a new leader to accept the replica")

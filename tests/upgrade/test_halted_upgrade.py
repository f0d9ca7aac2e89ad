"""A rolling upgrade from 0.18.0, which does not check for risks, on a Redis that has one."""

from pathlib import Path

import pytest

from tests.cluster.redis.risks.safe_redis import STRICT, refusal_of
from tests.cluster.upgrade_load import Load
from tests.harness.nodes.raft_cluster import joined, leader_of
from tests.harness.nodes.releases import COMMITS, Release, require_commit
from tests.harness.redis.redis_servers import ask
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    ROOT,
    NodeProcess,
    founders,
    redis_server,
    running,
    wait_until_serving,
)

pytestmark = pytest.mark.slow


def test_rolling_upgrade_halts_at_its_first_node_without_a_failed_request(tmp_path: Path) -> None:
    require_commit(COMMITS["0.18.0"])
    release = Release(COMMITS["0.18.0"], tmp_path)
    patient = {"SIMPUL_STORE_TIMEOUT_MS": "60000", "SIMPUL_STORE_WAIT_MS": "60000", "SIMPUL_ELECTION_MS": "3000"}
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, "--appendonly", "yes") as server:
        nodes = [release.install(node) for node in founders(tmp_path, server.url, **patient, **STRICT)]
        with running(nodes):
            leader = joined(nodes)
            first, second = (node for node in nodes if node is not leader)
            with Load(nodes).running() as load:
                load.goes_on()
                load.leave(first)
                first.stop()
                first.command = NodeProcess.command
                first.install(ROOT)
                assert "appendfsync everysec" in refusal_of(first.start(ready=False))
                assert leader_of(nodes) is leader
                load.goes_on()

                # The unready node keeps its vote, so the cluster survives the loss of another.
                load.leave(second)
                second.stop()
                leader.ok("/cluster/settings", name="outcomes_kept", value=1000)
                load.goes_on()

                ask(server, "CONFIG", "SET", "appendfsync", "always")
                wait_until_serving(first)
                load.join(first)
                load.goes_on()
            assert not load.failures
            load.judge_queue()

"""A Redis that restarts above `maxmemory` is fenced again, so that consumers and purges can free its memory."""

from pathlib import Path

import pytest

from tests.harness.redis.redis_servers import FLAVOURS, ask
from tests.harness.support import cluster, redis_server, wait_until


@pytest.mark.slow
@pytest.mark.parametrize("flavour", FLAVOURS)
def test_consume_and_purge_work_after_a_restart_above_maxmemory(tmp_path: Path, flavour: str) -> None:
    with redis_server(tmp_path / "redis", flavour) as redis, cluster(tmp_path, redis.url, nodes=1) as (node,):
        node.ok("/queue/publish", topic="backlog", messages=[{"data": number} for number in range(3)])
        ask(redis, "SAVE")
        held = node.ok("/lock/acquire", resource="not saved", owner="alice", ttl_ms=600_000)
        redis.kill()
        redis.start("--maxmemory", "1")
        wait_until(lambda: node.get("/raft/state").json["generation"] == 2, "the new generation")
        wait_until(lambda: node.get("/queues").status == 200, "the node to use Redis again")

        message = node.ok("/queue/consume", topic="backlog")
        assert message["message"]["data"] == 0
        node.ok("/queue/ack", topic="backlog", receipt=message["receipt"])
        assert node.ok("/queue/purge", topic="backlog", state="ready")["purged"] == 2
        assert node.get("/lock/not%20saved").json["holders"][0]["token"] == held["token"]
        assert node.post("/queue/publish", {"topic": "backlog", "data": 3}).json["code"] == "store_nearly_full"
        assert node.get("/raft/state").json["generation"] == 2

"""The lists that the console polls work with the scripts of 0.11.0, which cannot shorten their replies."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running, wait_until

pytestmark = pytest.mark.release


def test_locks_waits_and_schedules_are_listed_with_the_scripts_of_0_11_0(tmp_path: Path, server: RedisServer) -> None:
    node = NodeProcess(tmp_path / "node", server.url)
    founder = NodeProcess(tmp_path / "node", server.url, HTTP_PORT=str(node.port))
    with running([Release(COMMITS["0.11.0"], tmp_path).install(founder)]):
        founder.ok("/queue/schedule", topic="t", name="nightly", data=1, cron="0 3 * * *")
        founder.ok("/lock/acquire", resource="r", owner="alice", ttl_ms=600_000)
    with ThreadPoolExecutor() as pool, running([node]):
        acquire = pool.submit(node.ok, "/lock/acquire", resource="r", owner="bob", timeout=200)
        wait_until(lambda: node.get("/locks/waits").json["waits"], "the wait to be listed")
        assert [lock["waiter_count"] for lock in node.get("/locks").json["locks"]] == [1]
        assert [row["schedule"]["cron"] for row in node.get("/schedules/next").json["schedules"]] == ["0 3 * * *"]
        node.ok("/lock/release", resource="r", owner="alice")
        assert acquire.result()["granted"]

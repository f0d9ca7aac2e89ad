"""The health that a node reports matches what its clients experience: GET /readyz, GET /cluster and `simpul status`."""

import asyncio
import re
import signal
from collections.abc import Iterator
from typing import Any

import pytest

from tests.harness.nodes.edited_releases import simpul
from tests.harness.redis.redis_servers import ask
from tests.harness.support import ROOT, HttpNode, NodeProcess, RedisServer, cluster, redis_server, wait_until
from tests.simulator.http import Http
from tests.simulator.timed import TimedCluster, on_virtual_time

FINE = "fine        locks, queues and caches work"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("condition") / "redis") as own:
        ask(own, "ACL", "SETUSER", "app", "on", "nopass", "~*", "&*", "+@all")
        yield own


@pytest.fixture(scope="module")
def single_node(tmp_path_factory: pytest.TempPathFactory, server: RedisServer) -> Iterator[NodeProcess]:
    url = server.url.replace("//", "//app:any@")
    with cluster(tmp_path_factory.mktemp("node"), url, nodes=1) as (one,):
        yield one


def parts(node: HttpNode) -> dict[str, Any]:
    """Return the errors that GET /readyz reports for locks, queues and caches; None for those that work."""
    answer = node.get("/readyz")
    assert answer.status == 200, answer
    return {name: answer.json[name].get("code") for name in ("locks", "queues", "caches")}


def status_of_part(node: NodeProcess, part: str) -> int:
    return node.get(f"/readyz?part={part}").status


def summary(node: NodeProcess) -> str:
    """The first entry of `simpul status`, as one line."""
    done = simpul(ROOT, "status", "--url", node.url)
    assert done.returncode == 0, done.stderr
    first, *others = done.stdout.splitlines()
    for line in others:
        if not line.startswith(" "):
            break
        first += f" {line.strip()}"
    return first


def test_while_all_works_the_status_begins_with_fine(single_node: NodeProcess) -> None:
    assert parts(single_node) == {"locks": None, "queues": None, "caches": None}
    wait_until(lambda: summary(single_node) == FINE, "a status without warnings")
    assert single_node.get("/cluster").json["wrong"] == []


def test_while_redis_refuses_writes_the_status_begins_with_why_and_what_to_do(
    single_node: NodeProcess, server: RedisServer
) -> None:
    ask(server, "CONFIG", "SET", "min-replicas-to-write", "1")
    try:
        code = "store_too_few_replicas"
        assert single_node.post("/lock/acquire", {"resource": "r", "owner": "o"}).json["code"] == code
        assert parts(single_node) == dict.fromkeys(("locks", "queues", "caches"), code)
        assert {status_of_part(single_node, part) for part in ("locks", "queues", "caches")} == {503}
        shown = summary(single_node)
        assert shown.startswith("wrong       locks, queues, caches: Writes are refused because too few replicas")
        assert "Start the missing replica" in shown
        assert shown.endswith("/docs/operate/runbook.md#redis-does-not-accept-writes")
    finally:
        ask(server, "CONFIG", "SET", "min-replicas-to-write", "0")
    wait_until(lambda: not single_node.get("/cluster").json["wrong"], "the node to find that writes are accepted")
    wait_until(lambda: summary(single_node) == FINE, "a status without warnings")


def test_status_reports_queues_and_caches_as_working_during_a_lock_quarantine(
    single_node: NodeProcess, server: RedisServer
) -> None:
    assert single_node.post("/lock/acquire", {"resource": "held", "owner": "o", "ttl_ms": 60_000}).status == 200
    single_node.signal(signal.SIGKILL)
    single_node.stop()
    ask(server, "FLUSHALL")
    single_node.start()
    assert (
        single_node.post("/lock/acquire", {"resource": "r", "owner": "o", "timeout": 0}).json["code"]
        == "lock_quarantine"
    )
    assert parts(single_node) == {"locks": "locks_held_back", "queues": None, "caches": None}
    assert [status_of_part(single_node, part) for part in ("any", "locks", "queues")] == [200, 503, 200]
    assert summary(single_node).startswith(
        "wrong       locks: Redis may have lost data, and lost leases may still be valid"
    )
    for value in (0, 1):
        single_node.post("/cluster/settings", {"name": "quarantine", "value": value})
        wait_until(lambda: parts(single_node)["locks"] is None, "the end of the quarantine")


def test_status_reports_error_replies_from_redis(single_node: NodeProcess, server: RedisServer) -> None:
    ask(server, "ACL", "SETUSER", "app", "-time", "-info")
    try:
        shown = single_node.get("/cluster")
        assert shown.status == 200
        assert shown.json["wrong"][0]["concerns"] == ["locks", "queues", "caches"]
        assert shown.json["partitions"] == {"fences": {}, "astray": {}, "quarantine_left_ms": 0}
    finally:
        ask(server, "ACL", "SETUSER", "app", "+@all")


@pytest.mark.slow
@on_virtual_time
def test_status_reports_a_missing_leader(cluster: TimedCluster) -> None:
    one, *others = cluster.nodes
    for node in others:
        node.node.crash()

    def first_fault() -> str:
        """What `simpul status` begins with."""
        return next((str(fault["detail"]) for fault in one.get("/cluster").json["wrong"]), "")

    cluster.wait_until(lambda: "There is no leader" in first_fault(), "the status to report no leader")
    cluster.wait_until(lambda: parts(one)["locks"] == "no_delegation", "the end of the delegation")
    assert parts(one)["queues"] is None
    assert one.post("/queue/publish", {"topic": "t", "data": 1}).status == 200


@on_virtual_time
def test_status_reports_a_hung_redis_immediately(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.cut_from_redis()
    ready = node.get("/readyz")
    (wrong,) = node.get("/cluster").json["wrong"]
    assert (ready.status, ready.json["locks"]["detail"]) == (200, wrong["detail"])
    assert wrong["detail"] == "Redis or the network hangs: Redis did not respond within 0.5 s."
    assert wrong["page"].endswith("#simpulredisaway")


@on_virtual_time
def test_many_readiness_probes_share_few_inspections_of_redis(cluster: TimedCluster) -> None:
    """Anybody may send them, and an inspection reads three keys of each partition."""
    node = cluster.nodes[0]

    async def probe_for_a_second() -> None:
        http, loop = Http(node.url), asyncio.get_running_loop()
        ends_s = loop.time() + 1
        while loop.time() < ends_s:
            assert (await http.get("/readyz")).status == 200
        http.close()

    def calls_of_time() -> int:
        found = re.search(rb"cmdstat_time:calls=(\d+)", cluster.redis.command("INFO commandstats"))
        return int(found[1]) if found else 0

    before = calls_of_time()
    for probing in [cluster.begin(probe_for_a_second()) for _ in range(5)]:
        cluster.result(probing)
    assert calls_of_time() - before < 100


@on_virtual_time
def test_a_probe_waits_for_a_slow_repair_of_the_fences_as_a_request_would(cluster: TimedCluster) -> None:
    """Otherwise a load balancer would take all nodes out at once."""
    for node in cluster.nodes:
        node.node.machine.disk.slow_us = 550_000
    cluster.redis.go_back(b"")
    assert cluster.nodes[0].get("/readyz").status == 200

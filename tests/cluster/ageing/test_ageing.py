"""Memory follows live data: what Redis keeps does not depend on how much work has ended."""

from collections import Counter

import pytest

from simpul_server.cache import tag_sweeper
from simpul_server.duties import index_sweep
from tests.cluster.ageing.rounds import RETENTION_S, Rounds
from tests.harness.clients.task_stats import heartbeat
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

_LENGTH = {b"hash": "HLEN", b"zset": "ZCARD", b"list": "LLEN", b"stream": "XLEN", b"string": "STRLEN"}


def census(cluster: TimedCluster) -> Counter[str]:
    """For each kind of key, how many there are, and their members or bytes."""
    found = Counter[str]()
    for key in cluster.redis.names():
        kind = key.decode().split(":")[3]
        if kind == "summary":
            continue  # a copy of `due`, which exists for three minutes after Redis had many keys
        found[f"keys of {kind}"] += 1
        found[f"length of {kind}"] += cluster.redis.command(_LENGTH[cluster.redis.command("TYPE", key)], key)
    return found


def pass_retentions(cluster: TimedCluster, node: TimedNode, seconds: int = RETENTION_S) -> None:
    """The node is stopped meanwhile, so that the hours cost nothing and no cleanup can rely on its memory."""
    node.stop()
    for machine in (cluster.redis_server.machine, node.node.machine):
        machine.clocks.set_wall(seconds)
    node.start()
    cluster.pass_time(150)


@on_virtual_time
@pytest.mark.slow
@pytest.mark.parametrize("policy", ["noeviction", "volatile-lru"])
@pytest.mark.first_cases(1)
def test_ten_times_the_rounds_leave_the_same_in_redis(cluster: TimedCluster, policy: str) -> None:
    cluster.redis.command(f"CONFIG SET maxmemory 1gb maxmemory-policy {policy}")
    try:
        node = cluster.replace_with_one_node()
        rounds, found = Rounds(node), []
        rounds.create_lasting_things()
        for repeats in (1, 10):
            for _ in range(repeats):
                rounds.run_one()
                cluster.pass_time(2)  # leases end, and the acquires of the next round remove their holds
            pass_retentions(cluster, node)
            found.append(census(cluster))
    finally:
        cluster.redis.command("CONFIG SET maxmemory 0 maxmemory-policy noeviction")
    grown = found[1] - found[0]
    assert not grown, f"Ten more rounds left {dict(grown)}. Let this data expire, or end it in a round of rounds.py"
    assert node.get("/queue/lasting{p}unconsumed").json["ready"] == 1
    assert rounds.post("/cache/invalidate", tag="lasting")["invalidated"] == 1


@on_virtual_time
@pytest.mark.slow
def test_task_reports_leave_nothing_after_a_day_while_other_workers_report(cluster: TimedCluster) -> None:
    node = cluster.replace_with_one_node()
    rounds, found = Rounds(node), []

    def report(topic: str, task: str) -> None:
        rounds.post("/queue/heartbeat", **heartbeat({"task": task, "failed": 5}, topic=topic), leaving=True)

    for repeats in (1, 10):
        for _ in range(repeats):
            for topic in ("lasting{p}", rounds.name()):
                report(topic, rounds.name())
        for _ in range(2):
            pass_retentions(cluster, node, 13 * 3600)
            report("lasting{p}", "lasting")
        found.append(census(cluster))
    assert found[1]["keys of task_counts"] == 1
    assert not found[1] - found[0]


@on_virtual_time
@pytest.mark.slow
def test_written_tags_are_swept_whenever_they_have_grown_by_a_quarter(cluster: TimedCluster) -> None:
    rounds = Rounds(cluster.replace_with_one_node())
    began_s, live = cluster.now_s, tag_sweeper.PAGE_SIZE + 1
    for _ in range(live):
        rounds.post("/cache/put", key=rounds.name(), value=1, tags=["put", "increment", "atomic"])
    cluster.pass_time(tag_sweeper.SWEEP_AFTER_S + 2)
    for added, left in ((1, live + 1), (live // 4, live)):
        for _ in range(added):
            rounds.post("/cache/put", key=rounds.name(), value=1, ttl_ms=1000, tags=["put"])
            rounds.post("/cache/increment", key=rounds.name(), ttl_ms=1000, tags=["increment"])
            put = {"op": "cache.put", "key": rounds.name(), "value": 1, "ttl_ms": 1000, "tags": ["atomic"]}
            rounds.post("/atomic", operations=[put])
        cluster.pass_time(tag_sweeper.SWEEP_AFTER_S + 2)
        assert census(cluster)["length of tag"] == 3 * left
    assert cluster.now_s - began_s < index_sweep.CHECK_EVERY_S

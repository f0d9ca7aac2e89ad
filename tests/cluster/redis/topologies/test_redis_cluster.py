"""Partitions spread over a Redis Cluster: every operation works, and slots and primaries may move under load."""

import json
import re
import shutil
import socket
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from simpul_server.keys import Keys, Partition
from simpul_server.lock.waiting.parked_requests import SESSION_MS
from simpul_server.store.topology.cluster_map import slot_of
from tests.chaos.faulty_redis import SETTABLE, FaultyRedis, why_no_other_clock
from tests.harness.clients.traffic import NAMES, Load, consume_all, load, ok, run_by_hand, use_every_operation
from tests.harness.redis.redis_servers import FLAVOURS, RedisCluster, ask, redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, Answer, NodeProcess, RedisServer, cluster, wait_until

KEYS = Keys("simpul")
TOPIC = "busy"
BUSY = KEYS.partition_of(TOPIC.encode())


def refusals(server: RedisServer, *kinds: str) -> int:
    """How many calls this server rejected with these errors."""
    found = ask(server, "INFO", "errorstats")
    return sum(int(found[f"errorstat_{kind}"]["count"]) for kind in kinds if f"errorstat_{kind}" in found)


@pytest.mark.release
def test_the_line_that_evalsha_prints_runs_on_every_primary(tmp_path: Path) -> None:
    if not shutil.which("redis-cli"):
        pytest.skip("no redis-cli on this machine (Debian: redis-tools)")
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR) as redis, cluster(tmp_path, redis.url, nodes=1) as (node,):
        for name in {redis.owner_of(partition_of(name)).port: name for name in NAMES}.values():
            assert run_by_hand(redis.url, "queue.publish", f"topic={name}", "id=m", "data=1") == "1\n"
            assert ok(node.post("/queue/consume", {"topic": name}))["id"] == "m"
            group = [{"op": "cache.put", "key": name, "value": [1]}, {"op": "lock.check", "resource": name, "token": 1}]
            assert run_by_hand(redis.url, "atomic.apply", f"operations={json.dumps(group[:1])}").startswith("ok")
            assert run_by_hand(redis.url, "atomic.apply", f"operations={json.dumps(group)}").startswith("lock_lost\n1")


@pytest.mark.release
def test_locks_keep_their_holders_when_the_clock_of_one_primary_jumps(tmp_path: Path) -> None:
    if reason := why_no_other_clock():
        pytest.skip(reason)

    def with_own_clock(folder: Path, _: str, *options: str) -> FaultyRedis:
        return FaultyRedis(folder, *options, clock=SETTABLE)

    servers = redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, make_server=with_own_clock)
    with servers as redis, cluster(tmp_path, redis.url, nodes=1) as (node,):
        names = {redis.owner_of(partition_of(name)).port: name for name in NAMES}.values()
        tokens = {
            name: node.ok("/lock/acquire", resource=name, owner="alice", ttl_ms=60_000)["token"] for name in names
        }
        jumping = redis.primaries[0]
        assert isinstance(jumping, FaultyRedis)
        jumping.set_clock(100)

        def refusal(name: str) -> str:
            answer = node.post("/lock/acquire", {"resource": name, "owner": "bob", "timeout": 0})
            assert answer.status != 200, f"{name} has two holders"
            return "" if answer.status == 503 else str(answer.json["code"])

        for name, token in tokens.items():
            assert wait_until(partial(refusal, name), "the restoration") == "lock_held"
            node.ok("/lock/renew", resource=name, owner="alice", token=token)
        status = node.get("/cluster").json
        assert status["generations"][0]["why"].startswith("clock jump")
        assert not status["data_losses"]


def progress(answers: Load, least: int = 30) -> None:
    target = answers.statuses[200] + least
    wait_until(lambda: answers.statuses[200] > target or answers.refusals, "the load to go on")


@pytest.mark.slow
@pytest.mark.parametrize("flavour", FLAVOURS)
def test_every_operation_works_on_three_primaries(tmp_path: Path, flavour: str) -> None:
    with redis_cluster(tmp_path / "redis", flavour) as redis, cluster(tmp_path, redis.url) as nodes:
        for node in nodes:
            use_every_operation(node, node.name)
        for server in redis.primaries:
            assert ask(server, "DBSIZE") > 0
            assert refusals(server, "MOVED", "CROSSSLOT") == 0, "every call went to the right server at once"
        one, two, three = nodes
        held = ok(one.post("/lock/acquire", {"resource": "r", "owner": "one"}))
        got: list[Answer] = []
        request = {"resource": "r", "owner": "two", "timeout": 50}
        waiting = threading.Thread(target=lambda: got.append(two.post("/lock/acquire", request)))
        waiting.start()
        wait_until(lambda: b"simpul_lock_waiters 1.0" in two.get("/metrics").body, "a waiter")
        ok(three.post("/lock/release", {"resource": "r", "owner": "one", "token": held["token"]}))
        waiting.join()
        assert got[0].json["waited_ms"] < 0.9 * SESSION_MS, "a notification woke it, and not its periodic check"


@pytest.mark.slow
def test_a_lock_granted_while_abandoned_partial_locks_are_released_is_remembered(tmp_path: Path) -> None:
    """One server releases a disconnected client's lock at once, another hangs, and the owner acquires again."""
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, full_coverage="no") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        names = sorted((f"k{number}" for number in range(99)), key=lambda name: partition_of(name).number)
        first, last, server = names[0], names[-1], redis.owner_of(partition_of(names[0]))
        second = next(name for name in names if redis.owner_of(partition_of(name)) is not server)
        hanging = redis.owner_of(partition_of(second))
        ok(node.post("/lock/acquire", {"resource": last, "owner": "bob", "ttl_ms": 60_000}))
        ask_for_one = {"resource": first, "owner": "alice", "ttl_ms": 60_000, "timeout": 0}
        with left_waiting(
            node, {"resources": [first, second, last], "owner": "alice", "ttl_ms": 60_000, "timeout": 60}
        ):
            wait_until(lambda: node.get(f"/lock/{last}").json["waiter_count"], "alice to wait for the last")
            hanging.pause()
        held = wait_until(lambda: granted(node.post("/lock/acquire", ask_for_one)), "alice to have the first")
        hanging.resume()
        wait_until(lambda: not node.get(f"/lock/{second}").json["holder_count"], "the second to be free")
        ask(server, "FLUSHALL")
        renewal = {name: held[name] for name in ("resource", "owner", "token")}
        wait_until(lambda: node.post("/lock/renew", renewal).status != 503, "an answer that stands")
        assert ok(node.post("/lock/renew", renewal))


@contextmanager
def left_waiting(node: NodeProcess, body: dict[str, Any]) -> Iterator[None]:
    """A client that requests locks and then disconnects."""
    content = json.dumps(body).encode()
    with socket.create_connection(("127.0.0.1", node.port)) as client:
        head = f"POST /lock/acquire HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(content)}\r\n\r\n"
        client.sendall(head.encode() + content)
        yield


def granted(answer: Answer) -> Any:
    return answer.status == 200 and answer.json


@pytest.mark.slow
def test_a_busy_slot_moves_between_primaries_without_a_failed_request(tmp_path: Path) -> None:
    """To a primary that has other slots, and on to one that had none and no connection yet.

    Each move pauses when the keys are over there and the slot is not. Calls wait for as long as the test needs.
    """
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, empty=1) as redis,
        cluster(tmp_path, redis.url, nodes=1, SIMPUL_STORE_TIMEOUT_MS="15000") as (node,),
        ThreadPoolExecutor() as pool,
    ):
        source = redis.owner_of(BUSY)
        neighbour = next(server for server in redis.primaries if server is not source)
        new_topic = next(f"t{n}" for n in count() if partition_of(f"t{n}") == BUSY)
        first_publish = []

        def publish_to_a_new_topic() -> None:
            """A call that names a key which does not exist can run on neither side, and waits for the move to end."""
            first_publish.append(pool.submit(node.post, "/queue/publish", {"topic": new_topic, "data": 1}))
            wait_until(lambda: refusals(neighbour, "TRYAGAIN"), "a call that can run on neither side")

        with load(node, TOPIC) as answers:
            progress(answers)
            redis.migrate(BUSY, neighbour, publish_to_a_new_topic)
            ok(first_publish[0].result())
            # A move that begins before all know of the last one may get the same epoch, and lose against that one.
            wait_until(lambda: agree_on_the_epoch(redis), "all servers to know of the move")
            progress(answers)
            (empty,) = redis.empty
            redis.migrate(BUSY, empty, lambda: wait_until(lambda: refusals(neighbour, "ASK"), "a call to be sent on"))
            assert redis.owner_of(BUSY) is empty
            progress(answers)
        assert answers.refusals == []
        assert sorted(consume_all(node, TOPIC)) == sorted(answers.published), "each publish ran once"
        assert consume_all(node, new_topic) == [1]
        assert refusals(source, "MOVED") + refusals(neighbour, "MOVED") > 0
        use_every_operation(node, "after")


@pytest.mark.slow
@pytest.mark.parametrize("flavour", FLAVOURS)
def test_migrating_slot_loses_no_key_and_raises_no_alarm(tmp_path: Path, flavour: str) -> None:
    """The slot is that of the first partition, to which the status probe writes."""
    with (
        redis_cluster(tmp_path / "redis", flavour) as redis,
        cluster(tmp_path, redis.url, nodes=1, SIMPUL_STORE_TIMEOUT_MS="60000") as (node,),
        ThreadPoolExecutor() as pool,
    ):
        moving = KEYS.partitions[0]
        source = redis.owner_of(moving)
        key = next(f"k{n}" for n in count() if partition_of(f"k{n}") == moving)
        node.ok("/cache/put", key=key, value=1, tags=["t"])
        invalidations = []

        def probe() -> None:
            assert not ok(node.get("/cluster")).get("data_losses")
            ok(node.get("/readyz"))

        def probe_and_empty_the_tag() -> None:
            probe()
            assert ask(source, "EXISTS", moving.fence)
            node.ok("/cache/touch", key=key, ttl_ms=600_000)
            before = refusals(source, "TRYAGAIN", "ERR")
            invalidations.append(pool.submit(node.post, "/cache/invalidate", {"tag": "t"}))
            wait_until(lambda: refusals(source, "TRYAGAIN", "ERR") > before, "the invalidation to reach the slot")

        target = next(server for server in redis.primaries if server is not source)
        redis.migrate(moving, target, before_keys=probe_and_empty_the_tag, before_end=probe)
        ok(invalidations[0].result())
        assert not ask(target, "EXISTS", moving.cache + key.encode())
        probe()
        assert node.get("/raft/state").json["generation"] == 1


def agree_on_the_epoch(redis: RedisCluster) -> bool:
    return len({re.findall(rb"current_epoch:(\d+)", ask(one, "CLUSTER", "INFO"))[0] for one in redis.servers}) == 1


@pytest.mark.release
@pytest.mark.needs_server("redis-7")
def test_a_planned_failover_is_followed_by_moved(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", "redis-7", replicas=1) as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        old = redis.owner_of(BUSY)
        replica = redis.replica_of(old)
        with load(node, TOPIC) as answers:
            progress(answers)
            ask(replica, "CLUSTER", "FAILOVER")
            wait_until(lambda: redis.owner_of(BUSY) is replica, "the replica to take over")
            progress(answers)
        assert answers.refusals == [], [one["detail"] for one in answers.refusals]
        assert sorted(consume_all(node, TOPIC)) == sorted(answers.published), "each publish ran once"
        assert refusals(old, "MOVED") > 0
        wait_until(lambda: not serves(old, node), "the link to the old primary to be closed")
        use_every_operation(node, "after")


def serves(server: RedisServer, node: NodeProcess) -> bool:
    names = [one["name"] for one in ask(server, "CLIENT LIST")]
    return f"simpul-{node.name}" in names


@pytest.mark.slow
def test_a_killed_primary_is_replaced_by_its_replica_while_the_others_serve(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1, full_coverage="no") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        old = redis.owner_of(BUSY)
        elsewhere = next(f"k{n}" for n in range(99) if redis.owner_of(partition_of(f"k{n}")) is not old)
        with load(node, TOPIC) as answers:
            progress(answers)
            old.kill()
            readiness, listed = [], []
            while redis.owner_of(BUSY, default=old) is old:
                readiness.append(node.get("/readyz").status)
                listed.append(node.get("/queues").status)
                put = node.post("/cache/put", {"key": elsewhere, "value": 1})
                assert (put.status, put.json.get("code")) == (200, None)
            assert 200 in readiness, "a node that serves two of three primaries is worth asking"
            before = answers.statuses[200]
            wait_until(lambda: answers.statuses[200] > before + 30, "the replica to serve as primary")
            assert set(listed) == {503}, "a list without the topics of the lost primary would look whole"
            assert [one["topic"] for one in ok(node.get("/queues"))["topics"]] == [TOPIC]
        assert set(answers.statuses) <= {200, 503, 504}
        found = consume_all(node, TOPIC)
        assert len(found) == len(set(found)), "a publish ran twice"
        use_every_operation(node, "after")


def partition_of(name: str) -> Partition:
    return KEYS.partition_of(name.encode())


@pytest.mark.release
def test_a_slot_that_nobody_serves_is_a_typed_503(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR) as redis,
        cluster(tmp_path, redis.url, nodes=1, SIMPUL_STORE_TIMEOUT_MS="300") as (node,),
    ):
        ok(node.post("/queue/publish", {"topic": TOPIC, "data": 1}))
        ask(redis.owner_of(BUSY), "CLUSTER", "DELSLOTS", slot_of(BUSY))
        refused = node.post("/queue/publish", {"topic": TOPIC, "data": 2})
        assert (refused.status, refused.json["code"]) == (503, "store_unsettled")
        assert "its cluster is down" in refused.json["detail"]
        assert refused.headers["retry-after"] == "1"


def name_on(redis: RedisCluster, server: RedisServer, prefix: str) -> str:
    names = (f"{prefix}{number}" for number in count())
    return next(name for name in names if redis.owner_of(partition_of(name)) is server)


@pytest.mark.release
def test_a_primary_that_refuses_writes_does_not_block_the_recovery_of_the_others(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, full_coverage="no") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        refusing, restarted, untouched = redis.primaries
        held = {
            server: node.ok("/lock/acquire", resource=name_on(redis, server, "held"), owner="alice", ttl_ms=60_000)
            for server in redis.primaries
        }

        def renew(server: RedisServer) -> Answer:
            return node.post("/lock/renew", {name: held[server][name] for name in ("resource", "owner", "token")})

        ask(refusing, "CONFIG", "SET", "min-replicas-to-write", 1)
        restarted.kill()
        restarted.start()
        wait_until(lambda: renew(restarted).status == 200, "the restarted primary to have its hold again")
        for server in (restarted, untouched):
            assert renew(refusing).json["code"] == "store_too_few_replicas"
            ok(renew(server))
            node.ok("/lock/acquire", resource=name_on(redis, server, "free"), owner="bob", timeout=0)

        assert renew(refusing).status == 503
        ask(untouched, "FLUSHALL")
        ok(renew(untouched))  # the call waits for the restoration, and does not get the other primary's error

        ask(refusing, "CONFIG", "SET", "min-replicas-to-write", 0)
        wait_until(lambda: renew(refusing).status == 200, "the repaired primary to serve")
        assert node.get("/raft/state").json["generation"] == 3


@pytest.mark.release
def test_an_added_primary_is_not_reported_as_a_loss_but_its_restart_is(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, empty=1, full_coverage="no") as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        (added,) = redis.empty

        def publishes() -> bool:
            return node.post("/queue/publish", {"topic": TOPIC, "data": 1}).status == 200

        redis.migrate(BUSY, added)
        wait_until(publishes, "the added primary to serve")
        status = ok(node.get("/cluster"))
        # The leader may find the new primary while the slot is still migrating at the old one.
        why = status["generations"][0]["why"].removesuffix("; some partitions could not be reached")
        assert why == f"the primary at 127.0.0.1:{added.port} was added to Redis Cluster"
        assert b"simpul_recent_generations 0.0" in node.get("/metrics").body

        ask(added, "SAVE")
        added.kill()
        added.start()
        wait_until(publishes, "the restarted primary to serve")
        assert "was restarted or replaced" in ok(node.get("/cluster"))["generations"][0]["why"]
        assert b"simpul_recent_generations 1.0" in node.get("/metrics").body

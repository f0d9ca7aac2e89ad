"""One client cannot fill Redis until locks stop: what makes it grow is refused before that."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from tests.harness.redis_servers import ask
from tests.harness.support import Answer, NodeProcess, RedisServer, cluster, wait_until

MIB = 1024 * 1024
BIG = "x" * 200_000
CODE = "store_nearly_full"


def publish(node: NodeProcess, topic: str = "jobs") -> Answer:
    return node.post("/queue/publish", {"topic": topic, "data": BIG})


def fill(node: NodeProcess) -> Answer:
    """The first refusal."""
    while (answer := publish(node)).status == 200:
        pass
    return answer


def bury(node: NodeProcess) -> None:
    """A dead letter in the topic `dead`."""
    node.post("/queue/publish", {"topic": "dead", "data": 1})
    receipt = node.post("/queue/consume", {"topic": "dead"}).json["receipt"]
    assert node.post("/queue/bury", {"topic": "dead", "receipt": receipt, "reason": "bad"}).status == 200


@contextmanager
def memory_of(server: RedisServer, size: int) -> Iterator[None]:
    ask(server, "CONFIG", "SET", "maxmemory", str(ask(server, "INFO", "memory")["used_memory"] + size))
    try:
        yield
    finally:
        ask(server, "CONFIG", "SET", "maxmemory", "0")


def used(server: RedisServer) -> float:
    """As a share of maxmemory."""
    memory = ask(server, "INFO", "memory")
    return float((memory["used_memory"] - memory["mem_not_counted_for_evict"]) / memory["maxmemory"])


GROWING: dict[str, tuple[str, dict[str, Any]]] = {
    "publish": ("/queue/publish", {"topic": "t", "data": 1}),
    "put": ("/cache/put", {"key": "k", "value": 1}),
    "mput": ("/cache/mput", {"items": [{"key": "k", "value": 1}]}),
    "schedule": ("/queue/schedule", {"topic": "t", "name": "s", "every_ms": 60_000, "data": 1}),
    "a group that publishes": ("/atomic", {"operations": [{"op": "queue.publish", "topic": "t", "data": 1}]}),
}


@pytest.mark.slow
def test_while_one_client_publishes_without_end_locks_and_consumers_go_on(
    tmp_path: Path, any_server: RedisServer
) -> None:
    with memory_of(any_server, 24 * MIB), cluster(tmp_path, any_server.url, nodes=1) as (node,):
        bury(node)
        refused = fill(node)
        assert (refused.status, refused.json["code"], refused.json["retry"]) == (503, CODE, "later")
        assert 0.8 < used(any_server) < 0.9
        assert {name: node.post(*call).json.get("code") for name, call in GROWING.items()} == dict.fromkeys(
            GROWING, CODE
        )
        assert b'simpul_limits_met_total{limit="store_memory"}' in node.get("/metrics").body
        ready = node.get("/readyz").json
        assert (ready["locks"]["ok"], ready["queues"]["code"], ready["caches"]["code"]) == (True, CODE, CODE)
        (wrong,) = node.get("/cluster").json["wrong"]
        assert wrong["concerns"] == ["queues", "caches"]

        assert node.post("/lock/acquire", {"resource": "r", "owner": "o"}).status == 200
        assert node.post("/cache/get", {"key": "k", "fill_ms": 1000}).json.get("fill_token") is None, "it could not put"
        assert node.post("/queue/redrive", {"topic": "dead", "to": "retried"}).json["redriven"] == 1
        drained = 0
        while "id" in (message := node.post("/queue/consume", {"topic": "jobs"}).json):
            assert node.post("/queue/ack", {"topic": "jobs", "receipt": message["receipt"]}).json["ack"]
            drained += 1
        assert drained > 24
        wait_until(lambda: publish(node).status == 200, "publishes to be taken again")


def test_while_one_client_takes_long_leases_without_end_others_take_short_ones(
    tmp_path: Path, server: RedisServer
) -> None:
    def lock(number: int, ttl_ms: int) -> Answer:
        about = {"owner": "o" * 500, "metadata": "m" * 1_000, "ttl_ms": ttl_ms}
        return node.post("/lock/acquire", {"resource": f"{number}-{'r' * 500}", **about})

    with memory_of(server, 6 * MIB), cluster(tmp_path, server.url, nodes=1) as (node,):
        fill(node)
        taken = 0
        while (refused := lock(taken, LEASE_MS_SHORT + 1)).status == 200:
            taken += 1
        assert (refused.status, refused.json["code"], refused.json["retry"]) == (503, "long_lease_refused", "later")
        several = {"resources": ["a", "b"], "owner": "o", "ttl_ms": LEASE_MS_SHORT + 1}
        assert node.post("/lock/acquire", several).json["code"] == "long_lease_refused"
        assert taken > 100
        assert used(server) < 0.98
        assert lock(taken, LEASE_MS_SHORT).status == 200
        assert b'simpul_limits_met_total{limit="lease_memory"} 2.0' in node.get("/metrics").body


def test_an_ack_that_changes_nothing_takes_no_memory_when_redis_is_nearly_full(
    tmp_path: Path, any_server: RedisServer
) -> None:
    """Acknowledgements are accepted however full Redis is."""
    body = {"topic": "empty", "receipts": ["1.1.1.a"], "then": "consume"}
    with memory_of(any_server, 4 * MIB), cluster(tmp_path, any_server.url, nodes=1) as (node,):
        node.ok("/queue/ack", **body, request_id="room", wait_ms=1)
        fill(node)
        node.ok("/queue/ack", **body, request_id="no room", wait_ms=1)
        assert [key.rpartition(b":")[2] for key in ask(any_server, "KEYS", "*:outcome:*")] == [b"room"]

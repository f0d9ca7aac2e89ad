"""While Redis refuses writes no generation is used up, clients get the reason, and recovery is automatic."""

from collections import Counter
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, Protocol

import pytest

from simpul_server.store.connection.connector import BACKOFF_MOST_S
from tests.harness.redis.redis_servers import ask
from tests.harness.support import Answer, NodeProcess, RedisServer, wait_until
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.timed import TimedCluster, on_virtual_time


class Asked(Protocol):
    """A node, real or simulated."""

    def get(self, path: str) -> Any: ...

    def post(self, path: str, body: Any) -> Any: ...


def change(node: Asked) -> Answer:
    """A write that Redis itself has to refuse: nodes refuse a put while Redis is nearly full."""
    answer: Answer = node.post("/queue/settings", {"topic": "t", "concurrency": 1})
    return answer


def serves(node: Asked) -> bool:
    return change(node).status == 200


def refuses_with(node: Asked, code: str) -> bool:
    answer = change(node)
    return bool(answer.status == 503 and answer.json["code"] == code)


def generation(node: Asked) -> int:
    return int(node.get("/raft/state").json["generation"])


def take_right(right: str, redis: DeterministicValkey) -> None:
    redis.command(f"ACL SETUSER default -{right}")


REASONS: dict[str, tuple[str, Callable[[DeterministicValkey], None]]] = {
    "no replica": ("store_too_few_replicas", lambda redis: redis.refuse_writes("NOREPLICAS")),
    "no memory": ("store_out_of_memory", lambda redis: redis.refuse_writes("OOM")),
    "no disk": ("store_disk_failed", lambda redis: redis.refuse_writes("MISCONF")),
    "no write rights": ("store_rights_missing", partial(take_right, "@write")),
    "no right to delete": ("store_rights_missing", partial(take_right, "del")),
}


@pytest.mark.slow
@pytest.mark.parametrize("reason", [reason for reason in REASONS if reason != "no memory"])
@on_virtual_time
def test_data_loss_while_redis_refuses_writes_costs_one_generation_and_clients_get_the_reason(
    cluster: TimedCluster, reason: str
) -> None:
    node, (code, refuse) = cluster.nodes[0], REASONS[reason]
    cluster.redis.evict([name for name in cluster.redis.names() if name.endswith(b"fence")])
    refuse(cluster.redis)
    cluster.wait_until(partial(refuses_with, node, code), "the reason")
    for _ in range(20):  # the leader tries again several times
        cluster.pass_time(0.5)
        assert refuses_with(node, code)
    assert node.get("/readyz").json["code"] == code
    cluster.redis.accept_writes()
    cluster.redis.command("ACL SETUSER default +@all")
    cluster.wait_until(partial(serves, node), "the node to serve")
    assert generation(node) == 2, node.get("/cluster").json["generations"][:4]
    assert 1 <= cluster.logged("does not match the cluster state") <= len(cluster.nodes), (
        "each that leads meanwhile says it once"
    )


@pytest.mark.slow
@pytest.mark.parametrize("reason", ["no replica", "no memory", "no disk"])
@pytest.mark.parametrize("replica_for_s", [0, 1.5])
@on_virtual_time
@pytest.mark.each_value
def test_after_a_role_change_and_back_every_node_names_why_writes_are_refused(
    cluster: TimedCluster, reason: str, replica_for_s: float
) -> None:
    code, refuse = REASONS[reason]
    cluster.redis.refuse_writes("READONLY")
    if replica_for_s:
        cluster.pass_time(replica_for_s)
    refuse(cluster.redis)
    if replica_for_s:
        cluster.pass_time(BACKOFF_MOST_S + 0.05)  # until then, a node may still report the role
    codes = Counter[str]()
    while codes.total() < 300:
        codes.update(change(node).json["code"] for node in cluster.nodes)
        cluster.pass_time(0.05)
    assert codes.keys() - {"outcome_unknown"} == {code}, "a call may be in flight when a node reconnects"
    cluster.redis.accept_writes()
    cluster.wait_until(lambda: all(map(serves, cluster.nodes)), "the nodes to serve")


def test_a_redis_that_refuses_writes_when_the_first_node_starts_costs_one_generation(
    tmp_path: Path, server: RedisServer
) -> None:
    ask(server, "CONFIG", "SET", "maxmemory", "1mb")
    node = NodeProcess(tmp_path, server.url)
    try:
        node.start(ready=False)
        wait_until(partial(refuses_with, node, "store_out_of_memory"), "the reason")
        assert all(refuses_with(node, "store_out_of_memory") for _ in range(50))
        ask(server, "CONFIG", "SET", "maxmemory", "0")
        wait_until(partial(serves, node), "the node to serve")
        assert generation(node) == 1
    finally:
        node.stop()

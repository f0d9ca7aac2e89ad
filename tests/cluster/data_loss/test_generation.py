"""When Redis may have lost data, the generation rises, and tokens and versions with it."""

from pathlib import Path
from typing import Any

import pytest

from tests.cluster.lock_requests import acquire
from tests.harness.support import HttpNode, NodeProcess, RedisServer, cluster, redis_server, wait_until
from tests.simulator.timed import TimedCluster, on_virtual_time


def token(node: NodeProcess, resource: str = "r") -> int:
    """Acquire and release, through any transient refusal."""

    def granted() -> Any:
        answer = node.post("/lock/acquire", {"resource": resource, "owner": "o", "timeout": 0})
        return answer.json if answer.status == 200 else None

    found = wait_until(granted, "a grant")
    node.post("/lock/release", {"resource": resource, "owner": "o"})
    return int(found["token"])


def generation(node: HttpNode) -> int:
    return int(node.get("/raft/state").json["generation"])


def fence(node: HttpNode) -> bytes:
    return str(node.get("/scripts").json["fence"]).encode()


@pytest.mark.slow
@on_virtual_time
def test_a_fence_with_an_unknown_script_set_is_repaired_without_a_new_generation(cluster: TimedCluster) -> None:
    node = cluster.replace_with_one_node()
    fences = cluster.redis.command("KEYS *fence")
    for key in fences:
        cluster.redis.command("SET", key, b"1.another-set")
    assert node.post("/cache/put", {"key": "k", "value": 1}).status == 200
    cluster.wait_until(lambda: {*cluster.redis.command("MGET", *fences)} == {fence(node)}, "the right fences")
    assert generation(node) == 1, "another script set loses no data"


@on_virtual_time
@pytest.mark.slow
def test_two_clusters_on_one_redis_are_isolated(cluster: TimedCluster) -> None:
    other = cluster.new_node(CLUSTER_NAME="other")
    other.start()
    for node, owner in ((cluster.nodes[0], "a"), (other, "b")):
        assert node.post("/lock/acquire", {"resource": "r", "owner": owner, "timeout": 0}).json["granted"] is True


@pytest.mark.slow
def test_a_primary_demoted_and_promoted_again_is_detected_without_a_disconnect(
    tmp_path: Path, server: RedisServer
) -> None:
    with (
        redis_server(tmp_path / "other") as other,
        # If the copy joined the in-sync set, writes would wait for a minute after it is detached.
        cluster(tmp_path, server.url, nodes=1, SIMPUL_DURABILITY="primary") as (node,),
        server.client() as client,
    ):
        before = token(node)
        with other.client() as copy:
            copy.replicaof("127.0.0.1", str(server.port))
            wait_until(lambda: copy.info("replication")["master_link_status"] == "up", "a copy")
            copy.replicaof("NO", "ONE")
        lost = token(node)
        client.replicaof("127.0.0.1", str(other.port))
        wait_until(lambda: client.info("replication").get("master_link_status") == "up", "the data of the copy")
        client.replicaof("NO", "ONE")
        wait_until(lambda: generation(node) == 2, "the new generation, without any call")
        assert token(node) > lost > before


@pytest.mark.slow
def test_adding_the_first_replica_is_not_reported_as_data_loss(tmp_path: Path, server: RedisServer) -> None:
    with redis_server(tmp_path / "other") as other, cluster(tmp_path, server.url, nodes=1) as (node,):
        with other.client() as copy, server.client() as client:
            before = client.info("replication")["master_replid"]
            copy.replicaof("127.0.0.1", str(server.port))
            wait_until(lambda: copy.info("replication")["master_link_status"] == "up", "a copy")
            assert client.info("replication")["master_replid"] != before
            client.client_kill_filter(_type="normal", skipme=True)
        assert token(node)
        assert generation(node) == 1


@pytest.mark.slow
@on_virtual_time
def test_a_node_with_a_wrong_redis_url_is_refused_without_affecting_other_nodes(cluster: TimedCluster) -> None:
    astray, *rest = cluster.nodes
    known = generation(astray)
    with cluster.another_redis() as wrong:
        astray.stop()
        astray.node.configure(REDIS_URL=wrong.url)
        astray.start(ready=False)

        def is_refused() -> bool:
            answer = astray.get("/readyz")
            return bool(answer.status == 503 and answer.json["code"] == "store_unblessed")

        cluster.wait_until(is_refused, "the refusal")
        cluster.wait_until(lambda: all(acquire(node, node.name, "o").get("granted") for node in rest), "grants")
        assert {generation(node) for node in rest} == {known}

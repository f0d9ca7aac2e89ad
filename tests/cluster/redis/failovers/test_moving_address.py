"""Failovers behind a REDIS_URL that names one server, while the old primary keeps running.

tests/chaos/second_faults has more of them with real processes.
"""

from contextlib import ExitStack
from pathlib import Path

import pytest

from simpul_server.store.durability.removal_rule import ADDRESS_MOVE_S
from simpul_server.store.topology.moving_address import LONE_DIAL_EVERY_S
from tests.cluster.redis.simulated_replicas import hidden_replica, promoted, with_replicas
from tests.cluster.write_probes import PUBLISH, publishes
from tests.harness import support
from tests.harness.clients.traffic import consume_all
from tests.harness.network.certificates import self_signed_certificate
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

pytestmark = pytest.mark.slow


def assert_no_writes(cluster: TimedCluster, nodes: list[TimedNode], for_s: float) -> None:
    until_s = cluster.now_s + for_s
    while cluster.now_s < until_s:
        assert not any(map(publishes, nodes))
        cluster.pass_time(1)


def faults(node: TimedNode) -> str:
    return str(node.get("/cluster").json["wrong"])


def generation(node: TimedNode) -> int:
    return node.get("/raft/state").json["generation"]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("late_s", [0, 20])
@on_virtual_time
def test_writes_wait_until_the_address_has_moved_and_resume_on_the_new_primary(
    cluster: TimedCluster, late_s: float
) -> None:
    (replica,) = with_replicas(cluster, 1)
    with promoted(cluster, replica) as successor:
        assert_no_writes(cluster, cluster.nodes, late_s)
        cluster.move_address(successor, cluster.nodes)
        cluster.wait_until(lambda: generation(cluster.nodes[0]) == 2, "the new primary", 3)
        cluster.wait_until(lambda: all(map(publishes, cluster.nodes)), "writes", 2)
        assert not cluster.nodes[0].get("/readyz").json.get("data_losses")


@pytest.mark.release
@on_virtual_time
def test_a_replica_that_is_detached_by_hand_stops_writes_for_a_minute_and_the_status_names_the_way_out(
    cluster: TimedCluster,
) -> None:
    node = cluster.replace_with_one_node()
    replica, _ = with_replicas(cluster)
    with promoted(cluster, replica) as detached:
        assert [node.post(*PUBLISH).json["code"] for _ in range(2)] == ["outcome_unknown", "store_too_few_replicas"]
        assert node.get("/readyz?part=queues").json["code"] == "store_too_few_replicas"
        assert "stop that server" in faults(node)
        assert cluster.logged("replica-priority") == 1
        assert_no_writes(cluster, [node], ADDRESS_MOVE_S - 6)
        cluster.wait_until(lambda: publishes(node), "writes at the old primary", 5)

        cluster.move_address(detached, cluster.nodes)
        cluster.wait_until(lambda: node.get("/readyz").json.get("data_losses"), "the late move to be reported", 8)


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("first", [0, 1], ids=["leader", "follower"])
@on_virtual_time
def test_one_node_at_the_successor_keeps_an_unreachable_replica_in_the_set(cluster: TimedCluster, first: int) -> None:
    replica, nodes = hidden_replica(cluster), cluster.leader_and_followers()
    with promoted(cluster, replica) as successor:
        cluster.move_address(successor, [nodes[first]])
        assert_no_writes(cluster, nodes, 10)
        assert "leads some nodes to a promoted replica" in faults(nodes[2])
        cluster.move_address(successor, nodes)
        cluster.wait_until(lambda: all(map(publishes, nodes)), "writes at the new primary", 8)
        assert generation(nodes[2]) == 2


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("event", ["nothing", "new leader", "new connection"])
@on_virtual_time
def test_a_distant_promoted_replica_stays_in_the_set_when_the_leader_starts_over(
    cluster: TimedCluster, event: str
) -> None:
    (replica,) = with_replicas(cluster, 1)
    cluster.delay_replies_of(replica, 250)
    cluster.pass_time(10)
    leader, *followers = cluster.leader_and_followers()
    with promoted(cluster, replica) as successor:
        assert_no_writes(cluster, followers, 5)
        if event == "new leader":
            leader.stop()
        elif event == "new connection":
            leader.route_redis_to(None)
            cluster.pass_time(1.5)
            cluster.move_address(successor, [])
        assert_no_writes(cluster, followers, 10)
        cluster.move_address(successor, cluster.nodes)
        cluster.wait_until(lambda: generation(followers[0]) == 2, "the new primary", 5)
        cluster.wait_until(lambda: all(map(publishes, followers)), "writes", 3)
        assert not followers[0].get("/readyz").json.get("data_losses")


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("phase_s", [0, 0.3, 0.6, 0.9])
@on_virtual_time
def test_an_unreachable_replica_that_dies_fails_no_request(cluster: TimedCluster, phase_s: float) -> None:
    replica = hidden_replica(cluster)
    cluster.pass_time(phase_s)
    replica.is_connected, began_s = False, cluster.now_s
    assert publishes(cluster.nodes[0])
    assert 1.9 < cluster.now_s - began_s < 3.3


@pytest.mark.release
@on_virtual_time
def test_a_replaced_primary_is_accepted_again_only_after_a_minute_without_its_successor(cluster: TimedCluster) -> None:
    (replica,) = with_replicas(cluster, 1)
    node = cluster.nodes[0]
    with promoted(cluster, replica) as successor:
        for _ in range(2):
            cluster.move_address(successor, cluster.nodes)
            cluster.wait_until(lambda: all(map(publishes, cluster.nodes)), "writes at the new primary", 8)
            cluster.move_address(successor, [])
            cluster.lose_connections(successor)
            assert_no_writes(cluster, cluster.nodes, 30)
        assert "it was replaced" in faults(node)
        assert generation(node) == 2
        cluster.wait_until(lambda: publishes(node), "writes at the old primary", ADDRESS_MOVE_S - 25)
        assert node.get("/readyz").json["data_losses"]


@pytest.mark.release
@on_virtual_time
def test_a_replaced_primary_is_not_accepted_while_one_node_still_writes_to_its_successor(cluster: TimedCluster) -> None:
    (replica,) = with_replicas(cluster, 1)
    *returning, staying = cluster.leader_and_followers()
    with promoted(cluster, replica) as successor:
        cluster.move_address(successor, cluster.nodes)
        cluster.wait_until(lambda: all(map(publishes, cluster.nodes)), "writes at the new primary", 8)
        cluster.move_address(successor, [staying])
        cluster.lose_connections(successor)
        cluster.pass_time(ADDRESS_MOVE_S + 10)
        assert [publishes(node) for node in (*returning, staying)] == [False, False, True]
        assert "stop the successor" in faults(returning[0])


@on_virtual_time
def test_nodes_warn_while_the_address_of_a_lone_redis_leads_to_a_copy(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    with cluster.another_redis() as copy:
        copy.valkey.go_back(cluster.redis.copy())
        cluster.move_address(copy, cluster.nodes)
        cluster.pass_time(2 * LONE_DIAL_EVERY_S + 2)
        assert [warning["kind"] for warning in node.get("/cluster").json["early_warnings"]] == ["address_moved"]
        assert node.logged("now leads to another primary") == 1
        assert publishes(node)
        assert generation(node) == 1
        cluster.move_address(copy, [])
        cluster.pass_time(LONE_DIAL_EVERY_S + 1)
        assert not node.get("/cluster").json["early_warnings"]


@pytest.mark.parametrize("replicas", [0, 1])
@on_virtual_time
def test_nodes_that_cannot_subscribe_follow_the_address_to_a_copy_only_from_a_lone_redis(
    cluster: TimedCluster, replicas: int
) -> None:
    with_replicas(cluster, replicas)
    node = cluster.nodes[0]
    with cluster.another_redis() as copy:
        copy.valkey.go_back(cluster.redis.copy())
        cluster.move_address(copy, cluster.nodes)
        cluster.refuse_subscriptions()
        cluster.redis.command("ACL SETUSER default +subscribe")
        cluster.pass_time(4)
        if replicas:
            assert node.logged("now leads to another primary")
            cluster.move_address(copy, [])
        node.wait_for("/readyz")
        assert generation(node) == (1 if replicas else 2)


@pytest.mark.needs_server("redis-7")  # Debian's is built with TLS
def test_nodes_follow_a_proxy_to_a_replica_whose_certificate_has_only_the_name_in_the_url(tmp_path: Path) -> None:
    key, crt = self_signed_certificate(tmp_path, "DNS:localhost")
    tls = ["--tls-cert-file", str(crt), "--tls-key-file", str(key), "--tls-ca-cert-file", str(crt)]
    tls += ["--tls-auth-clients", "no", "--tls-replication", "yes", "--repl-diskless-sync-delay", "0"]
    primary_port, replica_port = support.free_port(), support.free_port()
    with ExitStack() as stack:
        _, replica = (
            stack.enter_context(support.redis_server(tmp_path / str(port), "redis-7", "--tls-port", str(port), *tls))
            for port in (primary_port, replica_port)
        )
        ask(replica, "REPLICAOF", "127.0.0.1", primary_port)
        proxies = ProxyThread()
        stack.callback(proxies.stop)
        proxy = Proxy(proxies, primary_port)
        url = f"rediss://localhost:{proxy.port}?ssl_ca_certs={crt}"
        (node,) = stack.enter_context(support.cluster(tmp_path, url, nodes=1))
        support.wait_until(lambda: complete_replicas(node) == 1, "the replica to be verified")
        node.ok("/queue/publish", topic="t", data="before")

        ask(replica, "REPLICAOF", "NO", "ONE")
        proxy.target_port = replica_port
        after = {"topic": "t", "data": "after", "request_id": "after"}
        support.wait_until(lambda: node.post("/queue/publish", after).status == 200, "writes")
        support.wait_until(lambda: generation(node) == 2, "the new primary")
        assert consume_all(node, "t") == ["before", "after"]

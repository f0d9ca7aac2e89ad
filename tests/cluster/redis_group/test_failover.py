"""The leader replaces the primary of a replication group, and nothing is lost."""

import os
import re

import pytest

from tests.cluster.redis_group.status import (
    acquire,
    cut_power,
    message_ids,
    move_volume_aside,
    publish,
    require_held,
    wait_for_state,
    wait_for_text,
)
from tests.harness.clients.traffic import consume_all, load
from tests.harness.nodes.raft_cluster import kill, leader_of, others
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, server_states
from tests.harness.support import cluster, wait_until


def test_group_keeps_publishes_and_locks_when_primary_and_leader_die_together(tmp_path, group):
    with cluster(tmp_path, group.url, **PATIENT) as nodes:
        primary, *_ = group.wait_until_in_sync(nodes[0])
        leader = leader_of(nodes)
        survivor, _ = others(nodes, leader)
        hold = acquire(survivor)
        with load(survivor, "numbers", callers=1) as publisher:
            wait_until(lambda: publisher.statuses[200] > 20, "some publishes")
            kill(leader)
            primary.kill()
            publish(survivor, "after")
        acknowledged = {number for number, status in publisher.published.items() if status == 200}
        assert acknowledged <= set(consume_all(survivor, "numbers"))
        require_held(survivor, hold)
        assert survivor.get("/cluster").json["data_losses"] == []


def test_frozen_primary_is_replaced_and_rejoins_as_a_replica(tmp_path, group):
    with cluster(tmp_path, group.url, 1, SIMPUL_FAILOVER_MS="3000") as (node,):
        publish(node, "before")
        primary, *_ = group.wait_until_in_sync(node)
        primary.pause()
        wait_until(lambda: "primary" in server_states(node).values(), "another primary")
        publish(node, "after")
        primary.resume()
        assert group.wait_until_in_sync(node)[0] is not primary
        assert message_ids(node) == ["before", "after"]


def test_primary_that_restarts_empty_without_a_leader_empties_no_replica(group, node):
    publish(node, "kept")
    primary, *_ = group.wait_until_in_sync(node)
    node.stop()
    primary.kill()
    move_volume_aside(primary)
    primary.start()
    node.start()
    assert message_ids(node) == ["kept"]
    assert group.wait_until_in_sync(node)[0] is not primary


def test_replica_that_left_the_set_is_not_promoted_although_it_responds_first(group, node):
    primary, in_sync, lagging = group.wait_until_in_sync(node)
    lagging.pause()
    publish(node, "without the lagging replica")
    in_sync.pause()
    wait_until(lambda: f"{in_sync.address} cannot be used" in node.log.read_text(), "the leader to miss it")
    primary.kill()
    lagging.resume()
    wait_for_text(node, "wrong", f"Bring back {', '.join(sorted((primary.address, in_sync.address)))}")
    assert lagging.info()["role"] == "slave"
    in_sync.resume()
    assert message_ids(node) == ["without the lagging replica"]


def test_replica_that_has_stalled_needs_no_full_copy_after_the_primary_dies(group, node):
    primary, successor, stalled = group.wait_until_in_sync(node)
    stalled.pause()
    for _ in range(40):  # more megabytes than the sockets hold
        ask(primary, "SET", "load", bytes(1 << 20))
    publish(node, "during the stall")
    primary.kill()
    wait_until(lambda: successor.info()["master_link_status"] == "down", "the successor to notice")
    stalled.resume()
    publish(node, "after")
    assert group.wait_until_in_sync(node) == [successor, stalled]
    assert successor.info("stats")["sync_full"] == 0


def test_replica_with_priority_0_is_promoted_only_by_name(group, node):
    primary, *replicas = group.wait_until_in_sync(node)
    for replica in replicas:
        replica.kept_client().config_set("replica-priority", 0)
    publish(node, "kept")
    primary.kill()
    shown = wait_for_text(node, "wrong", "replica-priority 0")
    (named,) = (replica for replica in replicas if f"simpul redis failover {replica.address}" in shown)
    assert node.ok("/cluster/fail-over", address=named.address)["address"] == named.address
    assert message_ids(node) == ["kept"]


def test_repeated_failover_request_switches_once(group, node):
    primary, *_ = group.wait_until_in_sync(node)
    chosen = node.ok("/cluster/fail-over", request_id="x" * 512)["address"]
    assert group.wait_until_in_sync(node)[0].address == chosen != primary.address
    assert node.ok("/cluster/fail-over", request_id="x" * 512)["address"] == chosen
    assert group.wait_until_in_sync(node)[0].address == chosen
    reused = node.post("/cluster/fail-over", {"address": primary.address, "request_id": "x" * 512})
    assert reused.json["code"] == "request_id_reused"

    refusals = [
        ({"address": "127.0.0.1:1"}, "failover_refused"),
        ({"address": "not an address:"}, "failover_refused"),
        ({"address": "a:b"}, "field_invalid"),
        ({"accept_loss": True}, "field_invalid"),
    ]
    assert [(body, node.post("/cluster/fail-over", body).json["code"]) for body, _ in refusals] == refusals


@pytest.mark.parametrize("kind", ["started as a primary", "another program's", "another cluster's"])
def test_server_that_is_not_the_groups_is_left_alone(group, node, kind):
    *_, server = group.wait_until_in_sync(node)
    server.kill()
    move_volume_aside(server)
    start_option, server.start_option = server.start_option, ()
    server.start()
    if kind != "started as a primary":
        server.kept_client().set("simpul:group-owner" if kind == "another cluster's" else "theirs", "other")
        server.kill()
        server.start_option = start_option
        server.start()
    reason = {
        "started as a primary": "--replicaof 127.0.0.1 0",
        "another program's": "not this cluster's",
        "another cluster's": "belongs to the cluster other",
    }[kind]
    wait_for_state(node, server, "unused")
    wait_for_text(node, "early_warnings", reason)
    node.ok("/cluster/fail-over")  # every other server gets a new role
    publish(node, "after")
    assert server_states(node)[server.address] == "unused"
    assert server.kept_client().dbsize() == (kind != "started as a primary")


@pytest.mark.parametrize("hindrance", ["loads a full copy", "refuses REPLICAOF"])
def test_leadership_stays_while_no_node_could_promote_a_replica(tmp_path, group, hindrance):
    with cluster(tmp_path, group.url, **PATIENT) as nodes:
        primary, replica, stopped = group.wait_until_in_sync(nodes[0])
        client = replica.kept_client()
        stopped.kill()
        publish(nodes[0], "kept")
        if hindrance == "loads a full copy":
            primary.kept_client().mset({f"padding:{number}": os.urandom(1024) for number in range(5000)})
            client.config_set("key-load-delay", 100_000, "loading-process-events-interval-bytes", 1024)
            primary.kept_client().config_set("repl-backlog-size", 16384)
            with primary.kept_client().pipeline() as overflow:
                overflow.client_kill_filter(_type="replica").set("overflow", bytes(1 << 20)).execute()
            wait_until(lambda: replica.info("persistence")["loading"], "the replica to load")
        else:
            client.execute_command("ACL", "SETUSER", "default", "-replicaof")
            client.client_kill_filter(_type="normal")
        primary.kill()
        wait_for_text(nodes[0], "wrong", "Bring back")
        assert not any("should lead" in node.log.read_text() for node in nodes)


def test_choosing_a_promoted_replica_again_counts_as_no_loss(group, node):
    primary, replica, other = group.wait_until_in_sync(node)
    cut_power([primary, other])
    node.ok("/cluster/fail-over", address=replica.address)
    wait_until(lambda: replica.info()["role"] == "master", "the promotion")
    node.ok("/cluster/fail-over", address=replica.address)
    other.start()
    publish(node, "after")
    assert node.get("/cluster").json["data_losses"] == []


@pytest.mark.parametrize(
    "command", ["CONFIG SET replica-serve-stale-data no", "ACL SETUSER default -replicaof"], ids=["stale data", "ACL"]
)
def test_chosen_replica_that_refuses_its_promotion_is_replaced(group, node, command):
    publish(node, "before")
    _, replica, _ = group.wait_until_in_sync(node)
    replica.kept_client().execute_command(*command.split())
    node.ok("/cluster/fail-over", address=replica.address)
    publish(node, "after")
    assert message_ids(node) == ["before", "after"]
    assert node.get("/cluster").json["data_losses"] == []


@pytest.mark.parametrize("event", ["demotion", "restart"])
def test_node_whose_chosen_server_is_a_replica_responds_with_store_unavailable(tmp_path, group, event):
    """Each failover has such a moment, which lasts here for lack of a leader. After `store_read_only`, clients would
    pause for a second, and be told to change REDIS_URL."""
    with cluster(tmp_path, group.url, **PATIENT) as nodes:
        primary, *_ = group.wait_until_in_sync(nodes[0])
        leader = leader_of(nodes)
        survivor, third = others(nodes, leader)
        kill(third)
        kill(leader)
        logged = len(survivor.log.read_text())
        if event == "demotion":
            ask(primary, "REPLICAOF", "127.0.0.1", 0)
        else:
            primary.kill()
            primary.start()
        wait_until(
            lambda: re.search("is not in use: .*(role is slave|it is a replica)", survivor.log.read_text()[logged:]),
            "the node to find a replica",
        )
        refusal = survivor.post("/cache/put", {"key": "k", "value": 1}).json
        assert refusal["code"] == "store_unavailable"
        assert "it is a replica" in refusal["detail"]

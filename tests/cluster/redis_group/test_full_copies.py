"""After a full copy, a server of a group counts only once its own disk has the data."""

import pytest

from tests.cluster.redis_group.status import message_ids, publish, wait_for_state, wait_for_text
from tests.harness.redis.replication_group import server_states
from tests.harness.redis.simulated_disk import cut_power
from tests.harness.support import wait_until

MESSAGE = {"topic": "t", "data": 1}


def restart_and_intercept_rewrite(server, intercept):
    server.kill()
    intercept()
    server.start()
    wait_until(lambda: server.disk.intercepted_rewrites, f"the rewrite of {server.address} to begin")


def force_full_copy_and_hold_rewrite(replica, primary):
    replica.disk.hold_rewrites()
    client = primary.kept_client()
    client.config_set("repl-backlog-size", 16384)
    with client.pipeline(transaction=False) as overflow:  # one write, so that no replica reconnects in between
        overflow.client_kill_filter(_type="replica")
        for _ in range(10):
            overflow.eval("return redis.call('SET', KEYS[1], string.rep('x', 100000))", 1, "filler")
        overflow.execute()
    wait_until(lambda: replica.disk.intercepted_rewrites, "the replica's rewrite to begin")


def is_published_as_in_sync(server, primary):
    return server.info("server")["run_id"].encode() in primary.kept_client().get("simpul:group-in-sync")


def test_only_replica_confirms_no_write_until_its_full_copy_is_on_its_disk(disks, disk_node):
    primary, replica, stopped = disks.wait_until_in_sync(disk_node)
    stopped.kill()
    publish(disk_node, "first")
    restart_and_intercept_rewrite(replica, replica.disk.hold_rewrites)
    assert disk_node.post("/queue/publish", MESSAGE).json["code"] == "store_too_few_replicas"
    wait_for_text(disk_node, "redis_group", "it is writing its append-only file")
    assert server_states(disk_node)[replica.address] == "syncing"
    assert not is_published_as_in_sync(replica, primary)

    replica.disk.release_rewrites()
    publish(disk_node, "second")
    wait_until(lambda: is_published_as_in_sync(replica, primary), "the replica to be ready")


def test_replica_whose_rewrite_fails_is_reported_and_never_promoted(disks, disk_node):
    _, replica, other = disks.wait_until_in_sync(disk_node)
    restart_and_intercept_rewrite(replica, replica.disk.fail_rewrites)
    publish(disk_node, "first")
    wait_for_text(disk_node, "early_warnings", f"{replica.address} has a failed disk")
    assert server_states(disk_node)[replica.address] == "syncing"
    assert disk_node.post("/cluster/fail-over", {"address": replica.address}).json["code"] == "failover_may_lose_data"
    assert disk_node.ok("/cluster/fail-over")["address"] == other.address


def test_member_that_gets_a_full_copy_without_a_restart_leaves_the_set(disks, disk_node):
    primary, replica, _ = disks.wait_until_in_sync(disk_node)
    force_full_copy_and_hold_rewrite(replica, primary)
    wait_for_state(disk_node, replica, "syncing")
    publish(disk_node, "first")
    replica.disk.release_rewrites()
    wait_for_state(disk_node, replica, "in_sync")


def test_new_leader_notices_a_full_copy_that_a_member_got_before_its_term(disks, disk_node):
    primary, replica, _ = disks.wait_until_in_sync(disk_node)
    wait_until(lambda: is_published_as_in_sync(replica, primary), "the replica to be ready")
    disk_node.stop()
    force_full_copy_and_hold_rewrite(replica, primary)
    disk_node.start()
    wait_for_state(disk_node, replica, "syncing")


def test_only_replica_that_reconnects_during_a_routine_rewrite_counts_again_at_once(disks, disk_node):
    primary, replica, stopped = disks.wait_until_in_sync(disk_node)
    stopped.kill()
    publish(disk_node, "first")
    replica.disk.hold_rewrites()
    replica.kept_client().bgrewriteaof()
    wait_until(lambda: replica.disk.intercepted_rewrites, "the routine rewrite to begin")
    replica.kept_client().config_set("masterauth", "wrong")
    primary.kept_client().client_kill_filter(_type="replica")
    wait_until(lambda: not is_published_as_in_sync(replica, primary), "the leader to miss the replica")
    replica.kept_client().config_set("masterauth", "")
    publish(disk_node, "second")


def test_generation_after_a_power_cut_waits_for_the_disk_of_a_replica(disks, disk_node):
    publish(disk_node, "first")
    disks.wait_until_in_sync(disk_node)
    cut_power(*disks.servers)
    for server in disks.servers:
        server.disk.hold_rewrites()
        server.start()
    wait_until(lambda: sum(server.disk.intercepted_rewrites for server in disks.servers) == 2, "both rewrites to begin")
    wait_until(lambda: disk_node.get("/readyz").json.get("code") == "store_too_few_replicas", "the leader's refusal")
    assert sorted(server_states(disk_node).values()) == ["promoting", "syncing", "syncing"]

    cut_power(*disks.servers)
    for server in disks.servers:
        server.disk.release_rewrites()
        server.start()
    assert message_ids(disk_node) == ["first"]


@pytest.mark.release
def test_server_that_an_operator_promotes_during_its_first_rewrite_serves_only_after_it(disks, disk_node):
    publish(disk_node, "first")
    _, replica, _ = disks.wait_until_in_sync(disk_node)
    restart_and_intercept_rewrite(replica, replica.disk.hold_rewrites)
    disk_node.ok("/cluster/fail-over", address=replica.address, accept_loss=True)
    wait_until(lambda: disk_node.get("/readyz").json.get("code") == "store_loading", "the leader's refusal")
    assert server_states(disk_node)[replica.address] == "promoting"
    replica.disk.release_rewrites()
    assert message_ids(disk_node) == ["first"]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("outcome", ["hold_rewrites", "fail_rewrites"])
def test_routine_rewrites_delay_no_write_and_no_failover(disks, disk_node, outcome):
    _, replica, restarted = disks.wait_until_in_sync(disk_node)
    getattr(replica.disk, outcome)()
    replica.kept_client().bgrewriteaof()
    wait_until(lambda: replica.disk.intercepted_rewrites, "the routine rewrite to begin")
    restart_and_intercept_rewrite(restarted, restarted.disk.hold_rewrites)  # another server's full copy
    publish(disk_node, "first")
    disk_node.ok("/cluster/fail-over", address=replica.address)
    publish(disk_node, "second")

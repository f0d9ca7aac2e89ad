"""A group comes back after a power cut without an operator, whenever that loses nothing."""

import signal

import pytest

from tests.cluster.redis_group.status import message_ids, publish, wait_for_state, wait_for_text
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.redis.simulated_disk import cut_power, disk_group
from tests.harness.support import DEFAULT_FLAVOUR, cluster, founders, wait_until


def count_unreplicated_rounds(primary, count):
    (rounds,) = primary.kept_client().keys("*rounds")
    primary.kept_client().incrby(rounds, count)


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(
    ("appendfsync", "lead", "state_on_return"),
    [("always", 1, "in_sync"), ("always", 5000, "unused"), ("everysec", 1, "unused")],
)
def test_two_servers_serve_after_the_grace_period_and_the_old_primary_returns(
    tmp_path, appendfsync, lead, state_on_return
):
    with (
        disk_group(tmp_path, (DEFAULT_FLAVOUR,) * 3, "--appendfsync", appendfsync) as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
    ):
        primary, *replicas = group.wait_until_in_sync(node)
        replicas[0].kill()
        publish(node, "first")
        node.stop()
        replicas[1].kill()
        count_unreplicated_rounds(primary, lead)
        primary.kill()
        for replica in replicas:
            replica.start()
        node.start(ready=False)
        wait_for_text(node, "wrong", f"{primary.address} may have a better copy")
        assert message_ids(node) == ["first"]

        primary.start()
        wait_for_state(node, primary, state_on_return)


def test_power_cut_that_takes_the_new_generation_from_every_disk_needs_no_operator(tmp_path):
    with (
        disk_group(tmp_path, (DEFAULT_FLAVOUR,) * 3, "--appendfsync", "no") as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
    ):
        publish(node, "first")
        group.wait_until_in_sync(node)
        for server in group.servers:
            server.disk.sync()
        generation = node.get("/cluster").json["generation"]
        node.ok("/cluster/fail-over")
        wait_until(lambda: node.get("/cluster").json["generation"] > generation, "the next generation")
        node.signal(signal.SIGSTOP)
        cut_power(*group.servers)
        for server in group.servers:
            server.start()
        node.signal(signal.SIGCONT)
        assert message_ids(node) == ["first"]


def test_adopted_group_whose_servers_have_all_restarted_needs_no_further_command(disks, disk_node, tmp_path):
    *_, lagging = disks.wait_until_in_sync(disk_node)
    owner = disk_node.get("/cluster").json["cluster_id"]
    wait_until(lambda: lagging.kept_client().get("simpul:group-owner") == owner.encode(), "the owner's key")
    lagging.kill()
    publish(disk_node, "kept")
    disk_node.stop()
    cut_power(*disks.servers)
    for server in disks.servers:
        server.start()
    (successor,) = founders(tmp_path / "new", disks.url, 1, **PATIENT)
    successor.start(ready=False)
    try:
        wait_until(lambda: successor.get("/readyz").json.get("cluster_id") == owner, "the owner to be named")
        successor.ok("/cluster/adopt", cluster_id=owner, quarantine_ms=0)
        assert message_ids(successor) == ["kept"]
        disks.wait_until_in_sync(successor)
    finally:
        successor.stop()


@pytest.mark.needs_server("redis-6.2", "redis-8")
def test_group_in_the_middle_of_an_upgrade_comes_back_with_a_copy_that_all_can_load(tmp_path):
    with (
        replication_group(tmp_path, ("redis-8", "redis-6.2", "redis-6.2")) as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
    ):
        publish(node, "first")
        primary, *replicas = group.wait_until_in_sync(node)
        node.stop()
        offset = primary.info()["master_repl_offset"]
        for replica in replicas:
            wait_until(lambda replica=replica: replica.info()["master_repl_offset"] >= offset, "equal copies")
        for server in group.servers:
            server.kill()
        for server in group.servers:
            server.start()
        node.start(ready=False)
        assert message_ids(node) == ["first"]
        assert group.wait_until_in_sync(node)[0] is not group.servers[0]

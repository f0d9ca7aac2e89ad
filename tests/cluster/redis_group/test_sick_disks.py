"""One slow or full disk costs a replication group only its server. tests/server/decisions/group has the rules."""

import threading
from contextlib import contextmanager

import pytest

from tests.cluster.redis_group.status import (
    acquire,
    message_ids,
    publish,
    require_held,
    wait_for_state,
    wait_for_text,
    wait_until_on_disk,
)
from tests.harness.redis.replication_group import server_states
from tests.harness.redis.simulated_disk import cut_power
from tests.harness.support import wait_until

SLOW_MS = 400


@contextmanager
def writing(node):
    """An idle disk has no fsyncs by which to judge it."""
    is_over = threading.Event()

    def write():
        while not is_over.wait(0.05):
            node.post("/cache/put", {"key": "k", "value": 1})

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def disk_faults(node):
    lines = node.get("/metrics").body.decode().splitlines()
    return [line for line in lines if line.startswith("simpul_redis_disk_fault{") and line.endswith(" 1.0")]


def test_slow_primary_is_replaced_and_stays_out_of_the_set_until_the_minimum_needs_it(disks, disk_node):
    slow, *others = disks.wait_until_in_sync(disk_node)
    hold = acquire(disk_node)
    publish(disk_node, "first")
    assert not disk_faults(disk_node)
    slow.disk.slow_down(SLOW_MS)
    with writing(disk_node):
        wait_until(lambda: any(other.info()["role"] == "master" for other in others), "a switch")
        wait_for_text(disk_node, "redis_group", "stays out of the in-sync set")
        wait_for_text(disk_node, "early_warnings", f"Redis at {slow.address} has a slow disk")
        wait_for_text(disk_node, "early_warnings", "would not restore writes")
    assert disk_faults(disk_node) == [f'simpul_redis_disk_fault{{fault="slow",server="{slow.address}"}} 1.0']
    slow.disk.stall()
    publish(disk_node, "second")
    slow.disk.resume()

    slow.disk.heal()
    next(other for other in others if other.info()["role"] == "slave").kill()
    publish(disk_node, "third")
    require_held(disk_node, hold)
    assert message_ids(disk_node) == ["first", "second", "third"]


@pytest.mark.release
@pytest.mark.parametrize("fsync_ms", [SLOW_MS, 3000])
def test_slow_replica_leaves_the_set_and_causes_no_failover(disks, disk_node, fsync_ms):
    primary, slow, _ = disks.wait_until_in_sync(disk_node)
    slow.disk.slow_down(fsync_ms)
    with writing(disk_node):
        wait_for_text(disk_node, "redis_group", "stays out of the in-sync set")
    states = server_states(disk_node)
    assert (states[primary.address], states[slow.address]) == ("primary", "syncing")


@pytest.mark.release
def test_status_names_every_disk_and_nothing_changes_if_all_are_slow(disks, disk_node):
    servers = disks.wait_until_in_sync(disk_node)
    for server in servers:
        server.disk.slow_down(SLOW_MS)
    with writing(disk_node):
        wait_until(lambda: len(disk_faults(disk_node)) == len(servers), "the leader to find all disks slow")
        status = disk_node.get("/cluster").json
    assert "hangs" not in str(status["wrong"])
    assert all(f"Redis at {server.address} has a slow disk" in str(status["early_warnings"]) for server in servers)
    assert "stays out" not in str(status["redis_group"])
    assert servers[0].info()["role"] == "master"


def test_replica_with_a_full_disk_is_unassigned_between_its_copies_and_returns_by_itself(disks, disk_node):
    _, full, _ = disks.wait_until_in_sync(disk_node)
    full.kill()
    full.disk.fill()
    full.start()
    wait_for_text(disk_node, "redis_group", "its full copies fail")
    wait_for_state(disk_node, full, "unassigned")
    assert disk_faults(disk_node) == [f'simpul_redis_disk_fault{{fault="copies",server="{full.address}"}} 1.0']
    publish(disk_node, "first")
    full.disk.heal()
    wait_for_state(disk_node, full, "in_sync")
    wait_until(lambda: not disk_faults(disk_node), "the end of the fault")


@pytest.mark.release
def test_group_serves_after_a_restart_although_its_first_choice_has_a_full_disk(disks, disk_node):
    publish(disk_node, "first")
    disks.wait_until_in_sync(disk_node)
    disk_node.stop()
    cut_power(*disks.servers)
    full = disks.servers[0]  # it is the first among equal copies
    full.disk.fill()
    for server in disks.servers:
        server.start()
    disk_node.start(ready=False)

    def has_published():
        if full.process.poll() is not None:
            full.start()
        return disk_node.post("/queue/publish", {"topic": "t", "data": 1, "id": "second"}).status == 200

    wait_until(has_published, "a write")
    assert message_ids(disk_node) == ["first", "second"]


def test_status_names_a_server_that_cannot_report_its_fsyncs_or_has_no_append_only_file(disks, disk_node):
    _, unmeasured, in_memory = disks.wait_until_in_sync(disk_node)
    unmeasured.kept_client().config_set("latency-monitor-threshold", 0)
    wait_for_text(disk_node, "early_warnings", f"A slow disk of {unmeasured.address} would go unnoticed")

    in_memory.kill()
    in_memory.start("--appendonly", "no")
    wait_for_text(disk_node, "early_warnings", f"{in_memory.address} is not used: it has no append-only file")
    unmeasured.kill()
    message = {"topic": "t", "data": 1}
    wait_until(
        lambda: disk_node.post("/queue/publish", message).json.get("code") == "store_too_few_replicas", "refusal"
    )
    in_memory.kept_client().config_set("appendonly", "yes")
    publish(disk_node, "first")


def test_members_without_an_append_only_file_keep_confirming_writes_also_after_a_failover(disks, disk_node):
    """A leader of 0.19.0 has admitted such members. The last step is how a group gets its first file."""
    primary, *replicas = disks.wait_until_in_sync(disk_node)
    for replica in replicas:
        replica.kept_client().config_set("appendonly", "no")
    wait_for_text(disk_node, "early_warnings", f"{replicas[0].address} is in sync, but it has no append-only file")
    publish(disk_node, "first")

    primary.kept_client().config_set("appendonly", "no")
    with_file = max(replicas, key=lambda replica: replica.address)
    with_file.kept_client().config_set("appendonly", "yes")
    wait_until_on_disk(with_file)
    primary.kill()
    publish(disk_node, "second")
    assert with_file.info()["role"] == "master"
    assert message_ids(disk_node) == ["first", "second"]

"""All servers of a replication group restart, with or without their volumes."""

import os
import shutil
import subprocess

from tests.cluster.redis_group.status import (
    cut_power,
    message_ids,
    move_volume_aside,
    publish,
    restore_volume,
    wait_for_state,
    wait_for_text,
    wait_until_on_disk,
)
from tests.harness.manual_pages import Page, page
from tests.harness.redis.replication_group import PATIENT, GroupMember
from tests.harness.support import founders, wait_until


def with_stale_server(group, node):
    """Returns the primary, its replica, and a stopped server that lacks the message `second`."""
    publish(node, "first")
    servers = group.wait_until_in_sync(node)
    for server in servers:
        wait_until_on_disk(server)
    servers[2].kill()
    publish(node, "second")
    return servers


def test_group_comes_up_after_a_power_cut_once_the_in_sync_servers_are_back(group, node):
    primary, replica, stale = with_stale_server(group, node)
    cut_power([primary, replica])
    stale.start()
    replica.start()
    wait_for_text(node, "wrong", f"{primary.address} may have a better copy")
    wait_until(lambda: "better copy" in node.get("/readyz").json["detail"], "clients to get the leader's reason")
    assert "simpul_failover_blocked 1" in node.get("/metrics").body.decode()
    move_volume_aside(primary)
    primary.start()
    assert message_ids(node) == ["first", "second"]


def test_stale_server_does_not_win_over_volumes_that_may_come_back(group, node):
    primary, replica, stale = with_stale_server(group, node)
    cut_power([primary, replica])
    volume = move_volume_aside(primary)
    move_volume_aside(replica)
    for server in (stale, primary, replica):
        server.start()
    wait_for_text(node, "wrong", "came back without the latest generation")
    assert node.post("/cluster/fail-over", {"address": stale.address}).json["code"] == "failover_may_lose_data"
    restore_volume(primary, volume)
    assert message_ids(node) == ["first", "second"]


def test_new_cluster_waits_if_all_servers_come_back_without_their_volumes(group, node):
    """For its first seconds, the log allows for disks that have no generation yet."""
    publish(node, "first")
    node.stop()
    for server in group.servers:
        wait_until_on_disk(server)
    cut_power(group.servers)
    volumes = {server: move_volume_aside(server) for server in group.servers}
    for server in group.servers:
        server.start()
    node.start(ready=False)
    wait_for_text(node, "wrong", "came back without the latest generation")
    for server, volume in volumes.items():
        restore_volume(server, volume)
    assert message_ids(node) == ["first"]


def test_server_with_writes_that_the_others_lost_is_never_overwritten(group, node, tmp_path):
    publish(node, "first")
    primary, replica, latest = group.wait_until_in_sync(node)
    snapshots = {}
    for server in (primary, replica, latest):
        wait_until_on_disk(server)
        snapshots[server] = shutil.copytree(server.folder, tmp_path / f"snapshot-{server.port}")
    publish(node, "second")
    latest.kill()
    publish(node, "third")
    cut_power([primary, replica])
    for server in (primary, replica):
        restore_volume(server, snapshots[server])
    assert message_ids(node) == ["first"]

    latest.start()
    wait_for_state(node, latest, "unused")
    node.ok("/cluster/fail-over", address=latest.address, accept_loss=True)
    group.wait_until_in_sync(node)
    assert message_ids(node) == ["first", "second"]


def test_manual_restores_a_snapshot_on_servers_that_were_set_up_by_hand(group, node, tmp_path):
    manual = page("docs/operate/backup.md")
    (restore,) = Page(manual.path, manual.section("On other servers")).blocks
    publish(node, "saved")
    primary, target, _ = group.wait_until_in_sync(node)
    primary.kept_client().save()
    snapshot = shutil.copy(primary.folder / "dump.rdb", tmp_path / "redis.rdb")
    publish(node, "later")
    cut_power(group.servers)
    for server in group.servers:
        move_volume_aside(server)
    target.folder.mkdir()
    subprocess.run(["sh", "-c", restore.text], cwd=target.folder, env={**os.environ, "SNAPSHOT": snapshot}, check=True)
    for server in group.servers:
        server.start()
    node.ok("/cluster/fail-over", address=target.address, accept_loss=True)
    group.wait_until_in_sync(node)
    assert message_ids(node) == ["saved"]


def test_log_from_a_backup_does_not_undo_a_later_failover(group, node, tmp_path):
    first, second, stale = group.wait_until_in_sync(node)
    node.stop()
    backup = shutil.copytree(tmp_path / "n1", tmp_path / "backup")
    node.start()
    stale.pause()
    publish(node, "first")
    node.ok("/cluster/fail-over", address=second.address)
    publish(node, "second")
    node.stop()
    first.kill()
    stale.resume()
    shutil.rmtree(tmp_path / "n1")
    shutil.move(backup, tmp_path / "n1")
    node.start(ready=False)
    wait_for_text(node, "wrong", f"Bring back {first.address}")
    assert (stale.info()["role"], second.info()["role"]) == ("slave", "master")

    node.ok("/cluster/fail-over", address=second.address, accept_loss=True)
    assert message_ids(node) == ["first", "second"]


def test_new_nodes_change_no_role_until_they_adopt_the_cluster_that_owns_the_group(group, node, tmp_path):
    publish(node, "kept")
    primary, *replicas = group.wait_until_in_sync(node)
    owner = node.get("/cluster").json["cluster_id"]
    wait_until(lambda: primary.kept_client().get("simpul:group-owner") == owner.encode(), "the owner's key")
    node.stop()
    for replica in replicas:
        replica.kill()
        move_volume_aside(replica)
        replica.start()
    (successor,) = founders(tmp_path / "new", group.url, 1, **PATIENT)
    successor.start(ready=False)
    try:
        wait_until(lambda: successor.get("/readyz").json.get("cluster_id") == owner, "the owner to be named")
        forced = successor.post("/cluster/fail-over", {"address": replicas[0].address, "accept_loss": True})
        assert forced.json["code"] == "failover_refused"
        assert [replica.info()["master_port"] for replica in replicas] == [0, 0]
        successor.ok("/cluster/adopt", cluster_id=owner, quarantine_ms=0)
        assert message_ids(successor) == ["kept"]
        assert group.wait_until_in_sync(successor)[0] is primary
    finally:
        successor.stop()


def test_replica_outside_the_group_does_not_let_a_stale_server_win(group, node, tmp_path):
    outsider = GroupMember(tmp_path / "outsider", group.servers[0].flavour)
    primary, replica, _ = group.wait_until_in_sync(node)
    outsider.start_option = ("--replicaof", "127.0.0.1", str(primary.port))
    outsider.start()
    try:
        wait_for_text(node, "redis", outsider.address)
        replica.kill()
        replica.start()  # it joins the set after the outsider, so both are complete once it is in sync
        primary, replica, stale = with_stale_server(group, node)
        cut_power([primary, replica])
        volume = move_volume_aside(primary)
        move_volume_aside(replica)
        for server in (stale, primary, replica):
            server.start()
        wait_for_text(node, "wrong", "came back without the latest generation")
        restore_volume(primary, volume)
        assert message_ids(node) == ["first", "second"]
    finally:
        outsider.kill()

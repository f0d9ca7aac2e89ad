"""Keys on three nodes: a change is in force once it is answered, and a node that is cut off stops trusting them."""

import pytest

from simpul_server.access import keyring
from simpul_server.access.credential import Credential
from simpul_server.decisions.node import catch_up
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

LAG_MS = 40
SLOW_WRITE_MS = 400


def create_key(node: TimedNode) -> Credential:
    key = Credential.make()
    created = node.post("/access/create-key", {"name": "app", "digest": key.digest.hex(), "allow": ["cache:read:"]})
    assert created.status == 200, created
    return key


def status_with(key: Credential, node: TimedNode) -> int:
    return node.post("/cache/get", {"key": "k"}, key=str(key)).status


def check_that_changes_apply_at_once(*, made_at: TimedNode, used_at: TimedNode) -> None:
    key = create_key(made_at)
    assert status_with(key, used_at) == 200
    assert made_at.post("/access/revoke-key", {"key_id": key.key_id}).status == 200
    assert status_with(key, used_at) == 401


@on_virtual_time
def test_a_node_that_lags_accepts_a_new_key_and_refuses_a_revoked_one_at_once(cluster: TimedCluster) -> None:
    leader, lagging, _ = cluster.leader_and_followers()
    lagging.delay_messages_from(leader, LAG_MS)
    check_that_changes_apply_at_once(made_at=leader, used_at=lagging)


@on_virtual_time
def test_a_node_that_hangs_delays_a_new_key_only_until_the_deadline(cluster: TimedCluster) -> None:
    leader, hanging, other = cluster.leader_and_followers()
    hanging.hang()
    began_s = cluster.now_s
    assert status_with(create_key(leader), other) == 200
    assert cluster.now_s - began_s < catch_up.DEADLINE_S + 0.1


@pytest.mark.parametrize("is_asked", [True, False])
@on_virtual_time
def test_a_follower_with_a_slow_disk_applies_a_key_change_before_the_response(
    cluster: TimedCluster, *, is_asked: bool
) -> None:
    leader, slow, _ = cluster.leader_and_followers()
    slow.node.machine.disk.slow_us = 1_000 * SLOW_WRITE_MS
    check_that_changes_apply_at_once(made_at=slow if is_asked else leader, used_at=slow)


@pytest.mark.slow
@on_virtual_time
def test_a_node_that_refuses_every_key_is_not_ready(cluster: TimedCluster) -> None:
    leader, node, _ = cluster.leader_and_followers()
    key = create_key(leader)
    assert leader.post("/access/enforce-keys", {"enforce": True}).status == 200
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(keyring, "SILENT_S_MAX", 5.0)
        node.cut_from_other_nodes()
        assert node.get("/readyz").status == 200
        cluster.pass_time(6)
        assert node.post("/cache/get", {"key": "k"}, key=str(key)).json["code"] == "keys_unconfirmed"
        assert node.get("/readyz").json.get("code") == "keys_unconfirmed"
        root = Credential.root(node.node.context.member.config.cluster_secrets[0])
        assert b"/readyz" not in node.get("/audit", key=str(root)).body, "a probe is no refused request"
        assert node.get("/cluster", key=str(root)).json["wrong"][0]["concerns"] == ["locks", "queues", "caches"]


@pytest.mark.parametrize("restart", ["stopped", "killed", "moved"])
@on_virtual_time
def test_revoked_key_stays_refused_after_a_restart_without_a_leader(cluster: TimedCluster, restart: str) -> None:
    leader, node, _ = cluster.leader_and_followers()
    revoked, valid = create_key(leader), create_key(leader)
    assert leader.post("/access/enforce-keys", {"enforce": True}).status == 200
    root = Credential.root(node.node.context.member.config.cluster_secrets[0])
    assert leader.post("/access/revoke-key", {"key_id": revoked.key_id}, key=str(root)).status == 200
    assert status_with(revoked, node) == 401
    node.cut_from_other_nodes()
    if restart == "killed":
        node.node.crash()
    else:
        node.stop()
    if restart == "moved":
        node = node.move_to_next_port()
    node.start(ready=False)
    assert node.get("/cluster", key=str(revoked)).json["code"] == "keys_unconfirmed"
    assert node.get("/cluster", key=str(valid)).json["code"] == "scope_missing"
    assert node.get("/cluster").json["code"] == "key_missing"


@on_virtual_time
def test_restarted_node_serves_its_last_key_and_calls_no_key_unknown_until_it_has_caught_up(
    cluster: TimedCluster,
) -> None:
    leader, node, _ = cluster.leader_and_followers()
    last = create_key(leader)
    node.node.crash()
    missed = create_key(leader)
    node.cut_from_other_nodes()
    node.start()
    assert status_with(last, node) == 200
    assert node.post("/cache/get", {"key": "k"}, key=str(missed)).json["code"] == "keys_unconfirmed"
    node.reaches_other_nodes_again()
    cluster.wait_until(lambda: status_with(Credential.make(), node) == 401, "the node to catch up")
    assert status_with(missed, node) == 200

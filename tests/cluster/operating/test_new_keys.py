"""Keys on three nodes: a change is in force once it is answered, and a node that is cut off stops trusting them."""

import pytest

from simpul_server.access import keyring
from simpul_server.access.credential import Credential
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

LAG_MS = 40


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
def test_a_node_that_hangs_delays_a_new_key_by_less_than_a_second(cluster: TimedCluster) -> None:
    leader, hanging, other = cluster.leader_and_followers()
    hanging.hang()
    began_s = cluster.now_s
    assert status_with(create_key(leader), other) == 200
    assert cluster.now_s - began_s < 1


@pytest.mark.parametrize("is_asked", [True, False])
@on_virtual_time
def test_a_follower_with_a_slow_disk_applies_a_key_change_before_the_response(
    cluster: TimedCluster, *, is_asked: bool
) -> None:
    leader, slow, _ = cluster.leader_and_followers()
    slow.node.machine.disk.slow_us = 1_000 * LAG_MS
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

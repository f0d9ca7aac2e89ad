"""A change of the keys is in force on every node that can be reached once it is answered."""

from service.access.credential import Credential
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

LAG_MS = 40


def create_key(node: TimedNode) -> Credential:
    key = Credential.make()
    created = node.post("/access/create-key", {"name": "app", "digest": key.digest.hex(), "allow": ["cache:read:"]})
    assert created.status == 200, created
    return key


def status_with(key: Credential, node: TimedNode) -> int:
    return node.post("/cache/get", {"key": "k"}, key=str(key)).status


@on_virtual_time
def test_a_node_that_lags_accepts_a_new_key_and_refuses_a_revoked_one_at_once(cluster: TimedCluster) -> None:
    leader, lagging, _ = cluster.leader_and_followers()
    lagging.hears_late(leader, LAG_MS)
    key = create_key(leader)
    assert status_with(key, lagging) == 200
    assert leader.post("/access/revoke-key", {"key_id": key.key_id}).status == 200
    assert status_with(key, lagging) == 401


@on_virtual_time
def test_a_node_that_hangs_delays_a_new_key_by_less_than_a_second(cluster: TimedCluster) -> None:
    leader, hanging, other = cluster.leader_and_followers()
    hanging.hang()
    began_s = cluster.now_s
    assert status_with(create_key(leader), other) == 200
    assert cluster.now_s - began_s < 1

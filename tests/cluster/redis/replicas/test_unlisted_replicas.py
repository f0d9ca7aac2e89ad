"""A node without a delegation also waits for replicas that may have joined the in-sync set meanwhile."""

import asyncio
from pathlib import Path

import pytest

from simpul_server.settings.redis_url import parse
from simpul_server.store.durability import replica_probe
from simpul_server.store.durability.replication import Replication
from simpul_server.store.durability.unlisted_replicas import UnlistedReplicas
from tests.cluster.redis.replicas.setups import BACKUP, primary_with
from tests.cluster.redis.reported_status import in_sync_ports, view
from tests.cluster.redis.simulated_replicas import with_replicas
from tests.cluster.write_probes import PUBLISH
from tests.harness.nodes.raft_cluster import delegation_left_s, kill
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, cluster, wait_until
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

pytestmark = pytest.mark.slow

DELEGATION_S = 10


def put_status(node: TimedNode) -> int:
    return node.post("/cache/put", {"key": "k", "value": 1}).status


@pytest.mark.parametrize("known", [0, 1])
@pytest.mark.parametrize("fault", ["lags", "disconnects", "disconnects, and the node reconnects"])
@on_virtual_time
def test_cut_off_node_acknowledges_no_write_that_a_new_member_lacks(
    cluster: TimedCluster, known: int, fault: str
) -> None:
    with_replicas(cluster, known)
    leader, _, cut_off = cluster.leader_and_followers()
    cut_off.cut_from_other_nodes()
    cluster.pass_time(DELEGATION_S + 1)
    joined = cluster.redis_server.add_replica()
    cluster.pass_time(5)
    assert len(view(leader)["in_sync"]) == known + 1
    if fault == "lags":
        assert put_status(cut_off) == 200
        joined.data, joined.offset = cluster.redis.copy(), 1
    else:
        joined.is_connected = False  # before any write, so only the node's regular check has seen it
    if "reconnects" in fault:
        cluster.lose_connections()
        cluster.pass_time(3)

    assert put_status(cut_off) in (503, 504)

    cut_off.reaches_other_nodes_again()
    cluster.wait_until(lambda: put_status(cut_off) == 200, "writes after the leader has removed the replica")


@on_virtual_time
def test_writes_without_a_majority_do_not_wait_for_a_replica_that_hung_before(cluster: TimedCluster) -> None:
    hung, _ = with_replicas(cluster)
    hung.data, hung.offset = cluster.redis.copy(), 1
    node, *rest = reversed(cluster.leader_and_followers())
    cluster.wait_until(lambda: put_status(node) == 200 and len(view(node)["in_sync"]) == 1, "its removal")
    for other in rest:
        other.hang()
    cluster.pass_time(DELEGATION_S + 3)
    assert put_status(node) == 200


def test_download_of_a_snapshot_is_not_awaited() -> None:
    """It is listed as a replica, but confirms no offset."""
    unlisted = UnlistedReplicas(lambda: True)
    unlisted.observe(Replication(9, {"tool:0": 0, "replica:1": 5}, {"tool:0": 0, "replica:1": 0}, frozenset()))
    assert unlisted.addresses == {"replica:1"}


@pytest.mark.parametrize("fault", ["exits during a probe", "hangs", "is unreachable, but confirms writes"])
def test_backup_that_fails_a_probe_is_awaited_only_if_it_still_confirms_writes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fault: str
) -> None:
    """Its priority may then have changed. The test supplies the primary's view, which can predate a fault."""
    monkeypatch.setattr(replica_probe, "REFRESH_S", 0)
    monkeypatch.setattr(replica_probe, "RESPONSE_S", DEADLINE_S)

    async def awaited_replicas() -> set[str]:
        async def ask_primary(*words: str) -> object:
            return list(ask(primary, *words))

        prober = replica_probe.ReplicaProber(parse(primary.url).server, ask_primary, client_name="test")
        replication_id = ask(primary, "INFO", "replication")["master_replid"]
        confirming = Replication(9, {address: 9}, {address: 0}, frozenset())
        unlisted = UnlistedReplicas(lambda: True)
        unlisted.observe(confirming)
        await prober.probe([address], confirming, replication_id, wait_s=None)
        await unlisted.find_backups(prober, confirming, replication_id)
        assert unlisted.addresses == set()

        backup.kill()
        if fault != "exits during a probe":
            prober.forget(address)
            await prober.probe([address], confirming, replication_id, wait_s=None)
        latest = confirming._replace(silent_s={address: 3}) if fault == "hangs" else confirming
        await unlisted.find_backups(prober, latest, replication_id)
        return unlisted.addresses

    with primary_with(tmp_path, BACKUP) as (primary, backup):
        address = f"127.0.0.1:{backup.port}"
        assert asyncio.run(awaited_replicas()) == ({address} if "confirms" in fault else set())


@pytest.mark.release
def test_writes_without_a_majority_do_not_wait_for_a_replica_with_priority_0(tmp_path: Path) -> None:
    def probes_of_backup() -> int:
        return int(ask(backup, "INFO", "commandstats").get("cmdstat_client|setname", {}).get("calls", 0))

    with (
        primary_with(tmp_path, (), BACKUP) as (primary, replica, backup),
        cluster(tmp_path, primary.url) as (node, *rest),
    ):
        wait_until(lambda: in_sync_ports(node) == [replica.port], "the in-sync set")
        for other in rest:
            kill(other)
        wait_until(lambda: delegation_left_s(node) == 0, "the delegation to end")
        before = probes_of_backup()
        wait_until(lambda: probes_of_backup() > before + 1, "the node to have read the priority")
        backup.kill()
        assert node.post(*PUBLISH).status == 200

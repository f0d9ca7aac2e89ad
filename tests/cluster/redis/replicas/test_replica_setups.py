"""Redis set-ups that need special handling, on real servers: backup replicas, unreachable replicas and fsync settings.

`simpul check` and a running node must agree about each of them.
"""

import re
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import broken_promises, checked
from tests.cluster.redis.replicas.setups import BACKUP, checked_risks, primary_with
from tests.cluster.redis.reported_status import in_sync_ports, risks
from tests.cluster.write_probes import PUBLISH
from tests.harness.clients.traffic import ok
from tests.harness.network.redis_proxy import proxied
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask, redis_cluster, watched
from tests.harness.support import DEFAULT_FLAVOUR, cluster, free_port, redis_server, wait_until

pytestmark = pytest.mark.slow

CAN_LOSE = "can lose acknowledged messages"


def without_details(warning: str) -> str:
    """The text of a socket error depends on the event loop."""
    return re.sub(r"\(.*\)", "", warning)


def test_writes_do_not_wait_for_a_replica_with_priority_0_or_stop_when_it_is_detached(tmp_path: Path) -> None:
    with (
        primary_with(tmp_path, (), BACKUP) as (primary, replica, backup),
        cluster(tmp_path, primary.url, nodes=1) as (node,),
    ):
        wait_until(lambda: in_sync_ports(node) == [replica.port] and complete_replicas(node), "the in-sync set")
        wait_until(lambda: risks(node) == checked_risks(primary), "the node to agree with the check")
        assert f"{backup.port} has replica-priority 0" in risks(node)["replica_excluded"]
        assert "failover_loses" not in risks(node)
        ask(backup, "REPLICAOF", "NO", "ONE")
        ok(node.post(*PUBLISH))


def test_a_replica_with_priority_0_is_in_sync_only_while_the_minimum_needs_it(tmp_path: Path) -> None:
    with (
        primary_with(tmp_path, BACKUP, ()) as (primary, backup, replica),
        cluster(tmp_path, primary.url, nodes=1, SIMPUL_IN_SYNC_MIN="1") as (node,),
    ):
        wait_until(lambda: in_sync_ports(node) == [replica.port], "the backup to be left out")
        replica.kill()
        wait_until(lambda: in_sync_ports(node) == [backup.port], "the backup to stand in")
        wait_until(lambda: node.post(*PUBLISH).status == 200, "writes")
        replica.start()
        wait_until(lambda: in_sync_ports(node) == [replica.port], "the backup to leave again")


def test_promoting_a_replica_with_priority_0_is_reported_as_a_possible_loss(tmp_path: Path) -> None:
    with (
        primary_with(tmp_path, BACKUP) as (primary, backup),
        proxied(primary) as endpoint,
        cluster(tmp_path, endpoint.url, nodes=1) as (node,),
    ):
        wait_until(lambda: "replica_excluded" in risks(node), "the backup to be left out")
        ok(node.post("/lock/acquire", {"resource": "held", "owner": "alice", "ttl_ms": 600_000}))
        endpoint.target_port = backup.port
        primary.kill()
        ask(backup, "REPLICAOF", "NO", "ONE")
        wait_until(lambda: node.get("/readyz").json.get("data_losses"), "the report")
        assert node.post("/lock/acquire", {"resource": "held", "owner": "bob", "timeout": 0}).status != 200


@pytest.mark.release
def test_redis_cluster_ignores_priority_0_so_its_replicas_stay_in_sync(tmp_path: Path) -> None:
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1) as redis:
        for server in redis.servers:
            ask(server, "CONFIG", "SET", "replica-priority", "0")
        with cluster(tmp_path, redis.url, nodes=1) as (node,):
            wait_until(lambda: complete_replicas(node) == len(redis.primaries), "the replicas to be in sync")


@pytest.mark.parametrize(("problem", "cause"), [("closed port", "cannot connect"), ("password", "requires a password")])
def test_check_and_node_give_the_same_advice_about_an_unreachable_replica(
    tmp_path: Path, problem: str, cause: str
) -> None:
    """Its priority cannot be read either, so writes wait for it."""
    options = (*BACKUP, "--replica-announce-port", str(free_port())) if problem == "closed port" else BACKUP
    with primary_with(tmp_path, options) as (primary, replica):
        if problem == "password":
            ask(replica, "CONFIG", "SET", "requirepass", "s3cret")
        warning = checked_risks(primary)["replica_unknown"]
        assert cause in warning
        assert "managed Redis" in warning
        assert CAN_LOSE in warning
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            wait_until(lambda: cause in risks(node).get("replica_unknown", ""), "the warning")
            assert without_details(risks(node)["replica_unknown"]) == without_details(warning)
            assert len(in_sync_ports(node)) == 1


def test_an_unreachable_replica_behind_one_address_can_lose_messages_unless_the_minimum_keeps_it(
    tmp_path: Path,
) -> None:
    def is_kept(**settings: str) -> bool:
        exit_code, report = checked(primary.url, "--json", **settings)
        is_promised = bool(report["promises"]["messages_kept"])
        assert (exit_code, CAN_LOSE in report["servers"][0]["risks"]["replica_unknown"]) == (0, not is_promised)
        return is_promised

    def node_warns_of_loss() -> bool | None:
        warning = risks(node).get("replica_unknown")
        return CAN_LOSE in warning if warning else None

    with primary_with(tmp_path, ("--replica-announce-port", str(free_port())), BACKUP) as (primary, *_):
        ask(primary, "CONFIG", "SET", "appendonly", "yes", "appendfsync", "always")
        assert not is_kept()
        assert not is_kept(SIMPUL_IN_SYNC_MIN="1"), "the backup would take its place"
        assert is_kept(SIMPUL_IN_SYNC_MIN="2")
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            wait_until(node_warns_of_loss, "the warning of a loss")
            ask(primary, "CONFIG", "SET", "min-replicas-to-write", "2")
            wait_until(lambda: node_warns_of_loss() is False, "the minimum to count the replica")
        assert is_kept()
        assert not is_kept(SIMPUL_IN_SYNC_MIN="0")


def test_an_unreachable_replica_under_a_sentinel_url_is_not_reported_to_lose_messages(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        ask(redis.replica, "CONFIG", "SET", "requirepass", "s3cret")
        assert CAN_LOSE not in checked(redis.url, "--json")[1]["servers"][0]["risks"]["replica_unknown"]
        assert CAN_LOSE in checked_risks(redis.primary)["replica_unknown"]
        with cluster(tmp_path, redis.url, nodes=1) as (node,):
            wait_until(lambda: "replica_unknown" in risks(node), "the warning")
            assert CAN_LOSE not in risks(node)["replica_unknown"]


@pytest.mark.parametrize("hidden", [("connected_slaves", "slave", "master_", "second_repl", "repl_"), ("slave0",)])
def test_check_and_node_warn_of_a_loss_if_info_hides_the_replicas(tmp_path: Path, hidden: tuple[str, ...]) -> None:
    with primary_with(tmp_path, ()) as (primary, _), proxied(primary, *hidden) as proxy:
        ask(primary, "CONFIG", "SET", "appendonly", "yes", "appendfsync", "always")
        assert "messages_kept" in broken_promises(proxy.url)
        assert "no replica:" not in checked(proxy.url)[1]
        exit_code, output = checked(proxy.url, SIMPUL_ACCEPT_RISKS="crash")
        assert (exit_code, "risk failover (INFO does not show its replicas)" in output) == (1, True), output
        with cluster(tmp_path, proxy.url, nodes=1) as (node,):
            assert CAN_LOSE in risks(node)["failover_loses"]


def test_a_redis_without_replicas_gets_one_line_in_the_check_and_no_warning(tmp_path: Path) -> None:
    with primary_with(tmp_path, ()) as (primary, replica):
        ask(primary, "CONFIG", "SET", "appendonly", "yes", "appendfsync", "always")
        wait_until(lambda: ask(primary, "INFO")["aof_base_size"] > 0, "the first rewrite, of which the check warns")
        with_replica = checked(primary.url)[1]
        assert "no replica" not in with_replica
        assert "fail over before you stop its node" in with_replica
        replica.kill()
        wait_until(lambda: ask(primary, "INFO")["connected_slaves"] == 0, "the replica to be gone")
        exit_code, output = checked(primary.url)
        assert (exit_code, output.count("no replica"), "warning" in output, "at risk" in output) == (0, 1, False, False)
        assert checked(primary.url, "--json")[1]["servers"][0]["replicas"] == 0
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            assert node.get("/cluster").json["warnings"] == []


@pytest.mark.parametrize("allows_config", [True, False])
def test_durability_fsync_with_appendfsync_no_names_the_disk(tmp_path: Path, *, allows_config: bool) -> None:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, "--appendonly", "yes", "--appendfsync", "no") as server:
        ask(
            server, "ACL", "SETUSER", "app", "on", ">pw", "~*", "&*", "+@all", "+config" if allows_config else "-config"
        )
        url = server.url.replace("//", "//app:pw@")
        with cluster(tmp_path, url, nodes=1, SIMPUL_DURABILITY="fsync") as (node,):
            exit_code, output = checked(url, SIMPUL_DURABILITY="fsync")
            assert (exit_code, "appendfsync" in output) == (1, True), output
            wait_until(lambda: node.get("/readyz?part=queues").json.get("code") == "store_disk_failed", "the probe")
            assert node.get("/readyz").json["locks"]["code"] == "store_disk_failed"
            refusal = node.post(*PUBLISH).json
            assert (refusal["code"], "appendfsync" in refusal["action"]) == ("store_disk_failed", True)
            assert ("fsync_disabled" in risks(node)) == allows_config
            ask(server, "CONFIG", "SET", "appendfsync", "always")
            wait_until(lambda: node.post(*PUBLISH).status == 200, "writes")
            assert checked(url, SIMPUL_DURABILITY="fsync")[0] == 0


def test_durability_fsync_follows_a_change_of_appendonly(tmp_path: Path) -> None:
    def fsync_waits() -> int:
        return ask(server, "INFO", "commandstats")["cmdstat_waitaof"]["calls"]

    def publish_waits_for_fsync() -> bool:
        before = fsync_waits()
        ok(node.post(*PUBLISH))
        return fsync_waits() > before

    with (
        redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, "--appendfsync", "always") as server,
        cluster(tmp_path, server.url, nodes=1, SIMPUL_DURABILITY="fsync") as (node,),
    ):
        assert not publish_waits_for_fsync()
        ask(server, "CONFIG", "SET", "appendonly", "yes")
        wait_until(publish_waits_for_fsync, "the wait for the disk")
        ask(server, "CONFIG", "SET", "appendonly", "no")
        wait_until(lambda: node.post(*PUBLISH).status == 200, "writes")
        assert "fsync_absent" in risks(node)

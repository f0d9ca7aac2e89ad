"""The alerts of a replication group. The rules run over the metrics of a real node, as if each state lasted."""

from pathlib import Path

import pytest

from tests.harness.redis.replication_group import PATIENT, replication_group, server_states
from tests.harness.support import DEFAULT_FLAVOUR, HttpNode, cluster, wait_until
from tests.observability.alert_rules import ALERTS, assert_alerts

NO_FAILOVER, BLOCKED = 'simpul_store_warning{kind="no_failover"}', "simpul_failover_blocked"
NAMES = {"SimpulNoFailover", "SimpulFailoverBlocked"}


def signals(node: HttpNode) -> dict[str, int]:
    samples = (line.rpartition(" ") for line in node.get("/metrics").body.decode().splitlines())
    return {series: int(float(value)) for series, _, value in samples if series in (NO_FAILOVER, BLOCKED)}


def assert_lasting_state_raises(folder: Path, node: HttpNode, *alerts: str) -> None:
    series = {name: f"{value}x40" for name, value in signals(node).items()}
    assert len(series) == 2
    assert_alerts(folder, series, 15, {"until 10m": {(alert, "") for alert in alerts}}, NAMES)


@pytest.mark.slow
def test_group_pages_only_without_a_possible_failover_or_without_a_primary(tmp_path):
    with (
        replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 4) as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
    ):
        first, *_ = group.wait_until_in_sync(node)
        first.kill()
        first.start_option = ()
        first.start()
        wait_until(lambda: server_states(node)[first.address] == "unused", "a failover, and a server that is not used")
        wait_until(lambda: [*server_states(node).values()].count("in_sync") == 2, "the other replicas")
        assert_lasting_state_raises(tmp_path, node)

        first.kill()
        primary, *replicas = group.wait_until_in_sync(node)
        assert_lasting_state_raises(tmp_path, node)

        for replica in replicas:
            replica.kill()
        assert_lasting_state_raises(tmp_path, node, "SimpulNoFailover")

        primary.kill()
        wait_until(lambda: signals(node)[BLOCKED], "the leader to wait for an operator")
        assert_lasting_state_raises(tmp_path, node, "SimpulFailoverBlocked")

        for server in (primary, *replicas):
            server.start()
        group.wait_until_in_sync(node)
        wait_until(lambda: not signals(node)[BLOCKED], "the end of the wait")
        assert_lasting_state_raises(tmp_path, node)


def test_restart_of_all_servers_within_a_minute_does_not_page(tmp_path):
    assert_alerts(tmp_path, {BLOCKED: "0 0 1 1 1 1 0x30"}, 15, {"until 8m": set()}, NAMES)


@pytest.mark.parametrize(
    ("values", "is_raised"),
    [("0x8 1x40", True), ("0x8 1x4 0x40", False), ("0x48", False)],
    ids=["a slow disk", "a burst, and the minute until the replica returns", "a busy Redis"],
)
def test_disk_alert_fires_only_for_a_fault_that_lasts(tmp_path, values, is_raised):
    series = {
        'simpul_redis_disk_fault{server="a:6379",fault="slow"}': values,
        'simpul_redis_disk_fault{server="b:6379",fault="slow"}': "0x48",
    }
    expected = {("SimpulRedisDiskFault", "")} if is_raised else set()
    assert_alerts(tmp_path, series, 15, {"until 12m": expected}, {"SimpulRedisDiskFault"})


def test_blocked_failover_pages_with_its_command():
    (rule,) = (rule for rule in ALERTS if rule["alert"] == "SimpulFailoverBlocked")
    assert rule["labels"]["severity"] == "page"
    assert "`simpul redis failover ADDRESS`" in rule["annotations"]["summary"]

"""What the status and other commands of operators say about a replication group."""

import json
import subprocess

import pytest

from tests.cluster.redis.group_commands.group_operator import leave_only_stale_servers, one_line, publish, simpul
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import DEFAULT_FLAVOUR, HttpNode, cluster, wait_until, wait_until_serving

pytestmark = pytest.mark.slow


def rows_of_group(node: HttpNode) -> dict[str, str]:
    """The last table of `simpul status`, by address."""
    _, *rows = simpul(node.url, "status").stdout.rpartition("\n\n")[2].splitlines()
    return {address: one_line(rest) for address, _, rest in (row.partition(" ") for row in rows)}


def early_warnings(node: HttpNode, kind: str) -> str:
    found = (warning for warning in node.get("/cluster").json["early_warnings"] if warning["kind"] == kind)
    return " ".join(f"{warning['detail']} {warning['action']}" for warning in found)


def test_status_has_a_row_for_each_server_and_one_fault_without_a_primary(tmp_path):
    with replication_group(tmp_path) as group, cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        primary, stopped, replica = group.wait_until_in_sync(node)
        stopped.kill()
        rows = rows_of_group(node)
        assert rows[primary.address].startswith("primary 1 ")
        assert rows[replica.address].startswith("in sync 1 ")
        assert rows[stopped.address].startswith("unreachable - - - ")
        assert f"Start or repair {stopped.address}." in early_warnings(node, "no_failover")

        stopped.start()
        leave_only_stale_servers(group, node)
        (fault,) = node.get("/cluster").json["wrong"]
        assert fault["action"].startswith(f"Bring back {primary.address}")
        assert rows_of_group(node)[replica.address].startswith("unassigned 1 ")


def test_warnings_do_not_claim_that_a_lagging_replica_loses_writes(tmp_path):
    with (
        replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 3, "--appendfsync", "always") as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
    ):
        primary, lagging, _ = group.wait_until_in_sync(node)
        lagging.pause()
        publish(node, "without the lagging replica")
        wait_until(lambda: "It cannot take over" in early_warnings(node, "slow_replica"), "a warning")
        state = node.get("/cluster").json
        assert lagging.address not in state["redis"][primary.address]["in_sync"]
        assert "lose" not in json.dumps([state["warnings"], state["early_warnings"]])


def test_replica_that_cannot_log_in_does_not_count_for_a_failover(tmp_path):
    with replication_group(tmp_path) as group, cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        _, refused, _ = group.wait_until_in_sync(node)
        refused.kill()
        refused.start("--masteruser", "nobody", "--masterauth", "wrong")
        wait_until(lambda: "check masterauth" in rows_of_group(node)[refused.address], "the cause in its row")
        assert "would not restore writes" in early_warnings(node, "no_failover")


def test_evalsha_and_export_work_after_a_failover(tmp_path):
    with replication_group(tmp_path) as group, cluster(tmp_path, f"{group.url}/3", 1, **PATIENT) as (node,):
        group.wait_until_in_sync(node)
        assert simpul(node.url, "redis", "failover").exit_code == 0
        primary, stopped, _ = group.wait_until_in_sync(node)
        wait_until_serving(node)
        stopped.kill()

        call = ("evalsha", "cache.put", "key=k", "value=7", "--redis-url", f"{group.url}/3")
        line = simpul(node.url, *call).stdout
        assert f"-p {primary.port} -n 3 " in line
        subprocess.run(["bash", "-c", line], check=True, capture_output=True)
        assert node.ok("/cache/get", key="k")["value"] == 7
        assert "`simpul status` shows it" in simpul(node.url, *call, "--offline").stderr

        exported = json.loads(simpul(node.url, "cluster", "export", "-").stdout)
        assert exported["cluster_id"].encode() == ask(primary, "GET", "simpul:group-owner")

"""The check for risks never stops a running cluster. A risk that appears later is reported instead."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import checked
from tests.cluster.redis.reported_status import status_text
from tests.cluster.redis.risks.safe_redis import SAFE, STRICT, refusal_of, strict_node
from tests.harness.nodes.raft_cluster import leader_of
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    NodeProcess,
    RedisServer,
    founders,
    redis_server,
    wait_until,
    wait_until_serving,
)
from tests.observability.alert_rules import assert_alerts

pytestmark = pytest.mark.slow

ALERT = "SimpulRedisUnsafe"


@pytest.fixture
def safe_server(tmp_path: Path) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *SAFE) as server:
        yield server


def restart(node: NodeProcess, **env: str) -> NodeProcess:
    node.stop()
    node.env |= env
    return node.start(ready=False)


def risk_samples(node: NodeProcess) -> dict[str, float]:
    lines = node.get("/metrics").body.decode().splitlines()
    samples = (line for line in lines if line.startswith("simpul_unaccepted_risk{"))
    return {sample.split('"')[1]: float(sample.split()[-1]) for sample in samples}


def assert_lasting_state_pages(folder: Path, node: NodeProcess, *, pages: bool) -> None:
    series = {f'simpul_unaccepted_risk{{risk="{risk}"}}': f"{value}x40" for risk, value in risk_samples(node).items()}
    assert_alerts(folder, series, 15, {"until 10m": {(ALERT, "")} if pages else set()}, {ALERT})


def test_later_risk_stops_no_node_and_pages_until_it_is_accepted(tmp_path: Path, safe_server: RedisServer) -> None:
    healthy = {"crash": 0, "eviction": 0, "failover": 0, "flush": 0}
    with strict_node(tmp_path, safe_server.url) as node:
        wait_until(lambda: risk_samples(node) == healthy, "the metric")
        safe_server.kill()
        safe_server.start("--maxmemory-policy", "allkeys-lru")
        wait_until_serving(node, generation=2)
        with strict_node(tmp_path, safe_server.url, NODE_ID="n2", SIMPUL_JOIN=node.url, SIMPUL_LEAVE="1") as learner:
            learner.wait_for("/readyz")
        restart(node).wait_for("/readyz")
        wait_until(lambda: risk_samples(node) == healthy | {"eviction": 1}, "the metric of the risk")
        status = status_text(node)
        assert status.count("has the risk eviction") == status.count("allkeys-lru") - 1 == 1, "and once in the table"
        assert "Set maxmemory-policy noeviction" in status
        assert_lasting_state_pages(tmp_path, node, pages=True)

        logged = node.log.read_text().count("allkeys-lru")
        restart(node, SIMPUL_ACCEPT_RISKS="eviction").wait_for("/readyz")
        wait_until(lambda: risk_samples(node) == healthy, "the metric of an accepted risk")
        status = status_text(node)
        assert "accepted eviction: a full Redis deletes keys" in status
        assert "warning Redis" not in status
        assert (node.get("/cluster").json["warnings"], node.log.read_text().count("allkeys-lru")) == ([], logged)
        assert_lasting_state_pages(tmp_path, node, pages=False)


@pytest.mark.parametrize("setting", [{"SIMPUL_DURABILITY": "primary"}, {"SIMPUL_IN_SYNC_MIN": "0"}], ids=str)
def test_setting_that_lets_the_primary_write_alone_shows_as_an_accepted_risk(
    tmp_path: Path, safe_server: RedisServer, setting: dict[str, str]
) -> None:
    line = "accepted failover: a failover can lose"
    assert line in checked(safe_server.url, **STRICT, **setting)[1]
    with strict_node(tmp_path, safe_server.url, **setting) as node:
        wait_until_serving(node)
        assert status_text(node).count(line) == 1


def test_backup_that_reads_the_replication_stream_is_no_replica(safe_server: RedisServer) -> None:
    """`redis-cli --rdb` begins like this."""
    ask(safe_server, "CONFIG", "SET", "repl-diskless-sync-delay", "0")
    with socket.create_connection(("127.0.0.1", safe_server.port)) as backup:
        backup.sendall(b"SYNC\r\n")
        wait_until(lambda: "online" in str(ask(safe_server, "INFO", "replication")), "the copy")
        assert checked(safe_server.url, "--json", **STRICT)[1]["hazards"] == []


def test_node_checks_again_for_a_shorter_list_another_database_or_other_servers(
    tmp_path: Path, safe_server: RedisServer
) -> None:
    ask(safe_server, "CONFIG", "SET", "appendfsync", "everysec")
    with strict_node(tmp_path, safe_server.url, SIMPUL_ACCEPT_RISKS="crash") as node:
        node.wait_for("/readyz")
        ask(safe_server, "CONFIG", "SET", "maxmemory-policy", "volatile-lru")
        refusal = refusal_of(restart(node, **STRICT))
        assert ("risk crash" in refusal, "risk eviction" in refusal) == (True, False), "only what is no longer accepted"
        for url in (safe_server.url.replace("/0", "/1"), safe_server.url.replace("127.0.0.1", "localhost")):
            assert "risk eviction" in refusal_of(restart(node, REDIS_URL=url, SIMPUL_ACCEPT_RISKS="crash"))
        ask(safe_server, "ACL", "SETUSER", "app", "on", ">new", "~*", "&*", "+@all")
        restart(node, REDIS_URL=safe_server.url.replace("//", "//app:new@")).wait_for("/readyz")


def test_leader_that_refuses_a_group_hands_over_while_a_primary_is_promoted(tmp_path: Path) -> None:
    """Only a leader that uses the new primary can accept it."""
    with replication_group(tmp_path) as group, ExitStack() as stack:
        refusing, *accepting = nodes = founders(tmp_path, group.url, **PATIENT)
        refusing.env |= STRICT
        for node in accepting:
            node.env["SIMPUL_ELECTION_MS"] = "60000"  # so the first election is that of the refusing node
        for node in nodes:
            node.spawn()
            stack.callback(node.stop)
        wait_until_serving(*accepting)
        assert "should lead, because" in refusing.log.read_text(), "it has led, before or after it chose the primary"
        assert leader_of(nodes) is not refusing

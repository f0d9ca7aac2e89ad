"""What `simpul check` and the status say about the settings of Redis, and what happens when an operator follows it."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import broken_promises, checked
from tests.cluster.redis.reported_status import in_sync_ports, risks
from tests.cluster.redis.risks.safe_redis import STRICT
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.redis.used_redis import SLOW_KEY_US, assert_has_application_keys, crash_and_restart, used_redis
from tests.harness.support import DEFAULT_FLAVOUR, FLAVOURS, RedisServer, cluster, redis_server, wait_until

pytestmark = pytest.mark.slow


def checked_risks(url: str, **settings: str) -> dict[str, str]:
    exit_code, report = checked(url, "--json", **settings)
    assert exit_code == 0, report
    return {name: text for server in report["servers"] for name, text in server["risks"].items()}


def wait_for_persistence(server: RedisServer, *fields: str) -> None:
    """Each field is written as in INFO, such as `aof_enabled:1`."""

    def shown() -> set[str]:
        return {f"{name}:{value}" for name, value in ask(server, "INFO", "persistence").items()}

    wait_until(lambda: shown() >= set(fields), f"INFO to show {fields}")


@contextmanager
def endless_saves(server: RedisServer) -> Iterator[None]:
    """Snapshots and rewrites do not finish. Their child processes are ended afterwards."""
    ask(server, "CONFIG", "SET", "rdb-key-save-delay", SLOW_KEY_US)
    try:
        yield
    finally:
        server.kept_client().flushall()
        ask(server, "CONFIG", "SET", "appendonly", "no")


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_appendonly_warning_followed_as_printed_keeps_all_keys(tmp_path: Path, flavour: str) -> None:
    with used_redis(tmp_path, flavour) as servers:
        warning = checked_risks(servers.primary.url)["restart_loses"]
        assert "after the last snapshot" in warning
        command, _info, *fields, config_line = re.findall(r"`([^`]+)`", warning)
        for server in servers:
            ask(server, *command.split())
            wait_for_persistence(server, *fields)
            server.conf.write_text(f"{server.conf.read_text()}{config_line}\n")
        ask(servers.primary, "SET", "after the rewrite", 1)
        crash_and_restart(servers)
        assert_has_application_keys(servers)
        assert ask(servers.primary, "EXISTS", "after the rewrite")
        assert checked_risks(servers.primary.url).keys() == {"crash_loses"}


@pytest.mark.each_value
@pytest.mark.parametrize("flavour", FLAVOURS)
@pytest.mark.parametrize("state", ["aof_rewrite_in_progress:1", "aof_rewrite_scheduled:1"])
def test_check_warns_until_the_first_rewrite_has_ended(tmp_path: Path, flavour: str, state: str) -> None:
    with redis_server(tmp_path, flavour, "--appendfsync", "always") as server, endless_saves(server):
        ask(server, "SET", "session", 1)
        if "scheduled" in state:
            ask(server, "BGSAVE")
        ask(server, "CONFIG", "SET", "appendonly", "yes")
        wait_for_persistence(server, state)
        assert broken_promises(server.url) == set(), "deploy gates read these"
        assert "Do not restart" in checked_risks(server.url)["aof_incomplete"]


@pytest.mark.parametrize("flavour", FLAVOURS)
@pytest.mark.parametrize("started_with", ["yes", "no"])
def test_check_does_not_warn_of_a_requested_rewrite(tmp_path: Path, flavour: str, started_with: str) -> None:
    with redis_server(tmp_path, flavour, "--appendonly", started_with) as server:
        ask(server, "SET", "session", 1)
        ask(server, "CONFIG", "SET", "appendonly", "yes")
        wait_for_persistence(server, "aof_rewrite_in_progress:0")
        with endless_saves(server):
            ask(server, "BGREWRITEAOF")
            assert checked_risks(server.url).keys() == {"crash_loses"}


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_check_does_not_warn_of_the_first_automatic_rewrite_of_a_new_server(tmp_path: Path, flavour: str) -> None:
    options = ("--appendonly", "yes", "--auto-aof-rewrite-min-size", "1", "--rdb-key-save-delay", str(SLOW_KEY_US))
    with redis_server(tmp_path, flavour, *options) as server:
        try:
            ask(server, "SET", "session", 1)
            wait_for_persistence(server, "aof_rewrite_in_progress:1")
            assert checked_risks(server.url).keys() == {"crash_loses"}
        finally:
            ask(server, "CONFIG", "SET", "appendonly", "no")


@pytest.mark.parametrize(
    ("primary_limit", "replica_settings", "expected"),
    [
        ("64mb", {"maxmemory-policy": "allkeys-lru"}, {"replica_evicts": "allkeys-lru"}),
        ("64mb", {"maxmemory-policy": "volatile-ttl"}, {"replica_evicts": "volatile-ttl"}),
        ("64mb", {"maxmemory": "32mb"}, {"replica_memory_lower": "noeviction"}),
        ("0", {"maxmemory": "32mb"}, {"replica_memory_lower": "maxmemory 33554432"}),
        ("64mb", {"maxmemory": "64mb"}, {}),
        ("64mb", {"maxmemory": "0"}, {}),
        ("64mb", {"maxmemory": "32mb", "maxmemory-policy": "allkeys-lru", "replica-priority": "0"}, {}),
    ],
)
def test_check_names_a_promotable_replica_that_evicts_or_has_less_memory(
    tmp_path: Path, primary_limit: str, replica_settings: dict[str, str], expected: dict[str, str]
) -> None:
    with used_redis(tmp_path) as (primary, replica):
        ask(primary, "CONFIG", "SET", "maxmemory", primary_limit)
        promises = broken_promises(primary.url)
        for name, value in replica_settings.items():
            ask(replica, "CONFIG", "SET", name, value)
        found = checked_risks(primary.url)
        assert found.keys() - {"restart_loses", "replica_excluded"} == expected.keys()
        for name, words in expected.items():
            assert words in found[name]
            assert replica.address in found[name]
        assert broken_promises(primary.url) == promises, "deploy gates read these"


@pytest.mark.release
def test_check_warns_of_an_evicting_replica_with_priority_0_in_a_redis_cluster(tmp_path: Path) -> None:
    with redis_cluster(tmp_path, DEFAULT_FLAVOUR, replicas=1) as redis:
        replica = redis.replicas[1]
        ask(replica, "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "replica-priority", 0)
        wait_until(lambda: f":{replica.port} " in checked_risks(redis.url).get("replica_evicts", ""), "the warning")


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("durability", ["replicas", "primary"])
def test_node_lists_an_evicting_replica_until_it_is_corrected(tmp_path: Path, durability: str) -> None:
    with used_redis(tmp_path) as (primary, replica):
        ask(replica, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
        with cluster(tmp_path, primary.url, nodes=1, SIMPUL_DURABILITY=durability) as (node,):
            wait_until(lambda: durability == "primary" or in_sync_ports(node), "the replica to be verified")
            warning = f"{replica.address} has maxmemory-policy allkeys-lru"
            wait_until(lambda: warning in risks(node).get("replica_evicts", ""), "the risk")
            ask(replica, "CONFIG", "SET", "maxmemory-policy", "noeviction")
            wait_until(lambda: "replica_evicts" not in risks(node), "the risk to end")


def test_check_notes_a_missing_maxmemory_and_keeps_the_promise(server: RedisServer) -> None:
    exit_code, report = checked(server.url, "--json")
    (note,) = report["servers"][0]["notes"]
    assert (exit_code, report["promises"]["room_for_locks"], report["warnings"]) == (0, True, [])
    assert "above current use" in note
    assert f"note {note}" in checked(server.url)[1]
    ask(server, "CONFIG", "SET", "maxmemory", "64mb")
    assert "maxmemory" not in checked(server.url)[1]


def test_check_of_a_full_cache_also_reports_its_eviction_policy(server: RedisServer) -> None:
    ask(server, "SET", "page", "x" * 10_000_000)
    limit = int(ask(server, "INFO", "memory")["used_memory"] * 1.1)
    ask(server, "CONFIG", "SET", "maxmemory", limit, "maxmemory-policy", "allkeys-lru")
    exit_code, output = checked(server.url, **STRICT)
    assert (exit_code, "85 % of its memory" in output) == (1, True)
    assert "maxmemory-policy allkeys-lru" in output
    assert "refuses the writes of other programs" in output
    assert "#move-to-a-redis-of-its-own" in output


@pytest.mark.parametrize(
    ("flavour", "scheme"), [("redis-7", "redis"), ("redis-7", "redis+cluster"), (DEFAULT_FLAVOUR, "redis")]
)
def test_check_says_that_redis_is_loading(tmp_path: Path, flavour: str, scheme: str) -> None:
    """A loading Redis 7.0 also refuses CLUSTER commands, so the search for its primaries fails."""
    with redis_server(tmp_path, flavour, "--rdbcompression", "no") as server:
        server.kept_client().mset({f"page:{number}": "x" * 1024 for number in range(10_000)})
        ask(server, "SAVE")
        server.kill()
        server.start("--key-load-delay", "10000", "--loading-process-events-interval-bytes", "1024", wait=False)
        url = f"{scheme}://127.0.0.1:{server.port}"
        wait_until(lambda: "loading" in checked(server.url)[1], "Redis to listen")
        exit_code, output = checked(url)
        assert (exit_code, checked(url, "--json")[1]["works"]) == (1, False)
        assert output.startswith("unknown Redis is still loading"), output
        assert "Retry-After" not in output


def test_disk_error_followed_as_printed_ends_after_a_failed_snapshot(tmp_path: Path) -> None:
    """Redis repeats a failed BGSAVE only at its next save point, which is an hour away."""
    with used_redis(tmp_path) as (primary, _):
        snapshot = primary.folder / "dump.rdb"
        snapshot.unlink()
        snapshot.mkdir()
        ask(primary, "BGSAVE")
        wait_for_persistence(primary, "rdb_last_bgsave_status:err")
        exit_code, output = checked(primary.url)
        assert exit_code == 1
        snapshot.rmdir()
        (command,) = re.findall(r"`([^`]+)`", output)
        ask(primary, command)
        wait_until(lambda: checked(primary.url)[0] == 0, "Redis to accept writes")


def test_replica_announce_warning_followed_as_printed_ends(tmp_path: Path) -> None:
    with used_redis(tmp_path) as (primary, replica):
        ask(replica, "CONFIG", "SET", "replica-announce-port", primary.port)
        ask(primary, "CLIENT", "KILL", "TYPE", "replica")
        warning = wait_until(lambda: checked_risks(primary.url).get("replica_unknown"), "the warning")
        ask(replica, "CONFIG", "SET", "replica-announce-port", replica.port)
        (reconnect,) = re.findall(r"`([^`]+)`", warning)
        ask(replica, *reconnect.split())
        wait_until(lambda: primary.info().get("slave0", {}).get("port") == replica.port, "the new address")
        assert "replica_unknown" not in checked_risks(primary.url)


@pytest.mark.needs_server("valkey-9")
@pytest.mark.parametrize(("command", "risk"), [("wait", "failover_loses"), ("waitaof", "fsync_absent")])
def test_status_warns_until_the_node_uses_a_newly_allowed_command(tmp_path: Path, command: str, risk: str) -> None:
    with used_redis(tmp_path, "valkey-9") as (primary, _):
        ask(primary, "CONFIG", "SET", "appendonly", "yes", "appendfsync", "always")
        wait_for_persistence(primary, "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0")
        ask(primary, "ACL", "SETUSER", "default", f"-{command}")
        with cluster(tmp_path, primary.url, nodes=1, SIMPUL_DURABILITY="fsync") as (node,):
            (rule,) = re.findall(r"\+\w+", risks(node)[risk])
            ask(primary, "ACL", "SETUSER", "default", rule)
            assert "restart the nodes" in risks(node).get(risk, "")
            node.stop()
            node.start()
            wait_until(lambda: node.post("/queue/publish", {"topic": "t", "data": 1}).status == 200, "a publish")
            wait_until(lambda: in_sync_ports(node) and risk not in risks(node), "the warning to end")

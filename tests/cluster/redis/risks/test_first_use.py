"""A node with the default settings on real servers that could lose acknowledged writes, and after their cure."""

import re
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import checked
from tests.cluster.redis.documented_user import ALONE, PAGE, with_user, words_of
from tests.cluster.redis.risks.safe_redis import SAFE, STRICT, refusal_of, strict_node
from tests.harness.redis.redis_servers import ask, redis_cluster, watched
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, RedisServer, redis_server, wait_until_serving

pytestmark = pytest.mark.slow


def risks_in(text: str) -> set[str]:
    return set(re.findall(r"has the risk (\w+)", text))


def assert_refused_without_a_write(node: NodeProcess, primaries: list[RedisServer], risk: str) -> str:
    """`simpul check` must agree. Returns the node's reason."""
    refusal = refusal_of(node)
    assert risks_in(refusal) == {risk}
    assert f"SIMPUL_ACCEPT_RISKS={risk} " in refusal
    assert node.post("/queue/publish", {"topic": "t", "data": 1}).json["code"] == "store_unavailable"
    for primary in primaries:
        assert primary.kept_client().keys("simpul*") == []
        deletions = ask(primary, "INFO", "commandstats").get("cmdstat_del", {}).get("calls", 0)
        assert deletions == 0, "not even the key of the permission test was written"
    exit_code, report = checked(node.env["REDIS_URL"], "--json", **STRICT)
    assert (exit_code, report["works"], report["unaccepted_risks"]) == (1, False, [risk])
    assert all(hazard["cure"] in refusal for hazard in report["hazards"])
    return refusal


def assert_serves_without_a_restart(node: NodeProcess) -> None:
    wait_until_serving(node)
    node.ok("/queue/publish", topic="t", data=1)


def test_sentinel_without_an_append_only_file_is_refused_until_every_server_has_one(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=2, options=("--appendonly", "no")) as redis:
        *cured_first, last = redis.primary, *redis.replicas
        with strict_node(tmp_path, redis.url) as node:
            assert "appendonly no" in assert_refused_without_a_write(node, [redis.primary], "crash")
            for server in cured_first:
                ask(server, "CONFIG", "SET", "appendfsync", "always", "appendonly", "yes")
            node.wait_until(lambda: f"Redis at {last.address} has the risk" in refusal_of(node), "the last replica")
            ask(last, "CONFIG", "SET", "appendfsync", "always", "appendonly", "yes")
            assert_serves_without_a_restart(node)


def test_sentinel_with_one_replica_is_refused_until_writes_need_a_replica(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR, options=SAFE) as redis, strict_node(tmp_path, redis.url) as node:
        assert "SIMPUL_IN_SYNC_MIN=1" in assert_refused_without_a_write(node, [redis.primary], "failover")
        for setting in ({"SIMPUL_IN_SYNC_MIN": "1"}, {"SIMPUL_IN_SYNC_MIN": "0"}, {"SIMPUL_DURABILITY": "primary"}):
            assert checked(redis.url, **STRICT, **setting)[0] == 0, setting
        for server in (redis.primary, redis.replica):
            ask(server, "CONFIG", "SET", "min-replicas-to-write", "1")
        assert_serves_without_a_restart(node)


def test_redis_cluster_is_refused_without_a_minimum_even_while_its_replicas_are_away(tmp_path: Path) -> None:
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1, options=SAFE) as redis:
        for replica in redis.replicas:
            replica.kill()
        with strict_node(tmp_path, redis.url) as node:
            assert_refused_without_a_write(node, redis.primaries, "failover")
            for primary, replica in zip(redis.primaries, redis.replicas, strict=True):
                ask(primary, "CONFIG", "SET", "min-replicas-to-write", "1")
                replica.start("--min-replicas-to-write", "1")
            assert_serves_without_a_restart(node)


@pytest.mark.parametrize(
    ("setting", "unsafe", "safe", "risk"),
    [
        ("maxmemory-policy", "allkeys-lru", "noeviction", "eviction"),
        ("maxmemory-policy", "volatile-lru", "noeviction", "eviction"),
        ("no-appendfsync-on-rewrite", "yes", "no", "crash"),
    ],
)
def test_server_with_an_unsafe_setting_is_refused_until_it_is_changed(
    tmp_path: Path, setting: str, unsafe: str, safe: str, risk: str
) -> None:
    with (
        redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *SAFE, f"--{setting}", unsafe) as server,
        strict_node(tmp_path, server.url) as node,
    ):
        assert f"{setting} {unsafe}" in assert_refused_without_a_write(node, [server], risk)
        assert node.log.read_text().count("has the risk") == 1
        ask(server, "CONFIG", "SET", setting, safe)
        assert_serves_without_a_restart(node)


def test_database_with_a_foreign_key_is_refused_without_showing_its_name(tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *SAFE) as server:
        ask(server, "SET", "session:secret", 1)
        with strict_node(tmp_path, server.url) as node:
            assert "secret" not in assert_refused_without_a_write(node, [server], "flush") + node.log.read_text()
            ask(server, "MOVE", "session:secret", 1)
            server.kept_client().mset({f"simpul:another-cluster:{number}": 1 for number in range(5000)})
            assert_serves_without_a_restart(node)
        ask(server, "SET", "session:secret", 1)
        assert checked(server.url, "--json", **STRICT)[1]["unaccepted_risks"] == ["flush"], "one key in 5,000"


@pytest.mark.parametrize(("flavour", "expected"), [("valkey-9", ["crash"]), ("redis-8", [])])
def test_durability_fsync_replaces_appendfsync_always_only_where_waitaof_is_reliable(
    tmp_path: Path, flavour: str, expected: list[str]
) -> None:
    options = ("--appendonly", "yes", "--appendfsync", "everysec")
    with replication_group(tmp_path, (flavour,) * 2, *options) as group:
        assert checked(group.url, "--json", SIMPUL_DURABILITY="fsync", **STRICT)[1]["unaccepted_risks"] == expected


@pytest.mark.parametrize(("flavour", "expected"), [("valkey-9", []), ("redis-8", ["crash"])])
def test_io_threads_are_a_risk_only_where_redis_replies_before_it_has_written(
    tmp_path: Path, flavour: str, expected: list[str]
) -> None:
    with redis_server(tmp_path, flavour, *SAFE, "--io-threads", "2") as server:
        assert checked(server.url, "--json", **STRICT)[1]["unaccepted_risks"] == expected
        promises = checked(server.url, "--json", SIMPUL_ACCEPT_RISKS="crash")[1]["promises"]
        assert promises["messages_kept"] == (not expected)


def test_documented_user_needs_the_documented_setting_and_sees_foreign_keys(tmp_path: Path) -> None:
    (accepted,) = re.findall(r"^SIMPUL_ACCEPT_RISKS=(.+)", PAGE.section("Accept the hidden setting"), re.MULTILINE)
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *SAFE) as server:
        ask(server, *words_of(ALONE))
        url = with_user(server.url)
        exit_code, output = checked(url, **STRICT)
        assert (exit_code, f"SIMPUL_ACCEPT_RISKS={accepted} " in output) == (1, True), output
        assert checked(url, SIMPUL_ACCEPT_RISKS=accepted)[0] == 0
        ask(server, "ACL", "SETUSER", "simpul", "+config|get")
        assert checked(url, **STRICT)[0] == 0
        ask(server, "SET", "session", 1)
        assert checked(url, "--json", **STRICT)[1]["unaccepted_risks"] == ["flush"]


def test_group_is_checked_from_before_its_first_start_and_passes_with_a_server_down(tmp_path: Path) -> None:
    with replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 3, *SAFE) as group:
        assert checked(group.url, **STRICT)[0] == 0
        last = group.servers[-1]
        ask(last, "CONFIG", "SET", "appendfsync", "everysec")
        with strict_node(tmp_path, group.url, **PATIENT) as node:
            refusal = assert_refused_without_a_write(node, group.servers, "crash")
            assert f"Redis at {last.address} has the risk" in refusal
            ask(last, "CONFIG", "SET", "appendfsync", "always")
            assert_serves_without_a_restart(node)
            group.wait_until_in_sync(node)[-1].kill()
            with strict_node(tmp_path, group.url, NODE_ID="n2", SIMPUL_JOIN=node.url) as newcomer:
                newcomer.wait_for("/readyz")

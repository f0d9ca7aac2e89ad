"""`simpul check` on real servers: what it says, and that it leaves them as they were."""

import pytest

from tests.cluster.redis.check_command import broken_promises, checked
from tests.cluster.redis.risks.safe_redis import STRICT
from tests.harness.network.redis_proxy import is_keyless_script, proxied
from tests.harness.redis.redis_servers import Watched, ask, redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, cluster, free_port, redis_server, wait_until


def test_check_passes_on_the_oldest_and_newest_server_and_leaves_keys_unchanged(any_server):
    kept = {b"other": b"1", b"simpul:simpul:{p63}:fence": b"1.set"}
    client = any_server.kept_client()
    client.mset(kept)
    code, said = checked(any_server.url)
    assert (code, said.startswith("yes Simpul works"), "promised a lock has one holder" in said) == (0, True, True)
    assert {key: client.get(key) for key in client.keys()} == kept  # noqa: SIM118 - it is no dict


def test_check_reports_the_guarantees_at_risk_from_each_eviction_policy_and_a_short_info(server):
    ask(server, "CONFIG", "SET", "appendonly", "yes", "appendfsync", "always")
    assert broken_promises(server.url) == set()
    with proxied(server, "master_replid", "maxmemory") as proxy:
        assert broken_promises(proxy.url) == {"one_holder", "nothing_evicted", "messages_kept", "room_for_locks"}
    with proxied(server, "run_id", "master_replid", "role", "loading") as proxy:
        assert broken_promises(proxy.url) == {"one_holder"}
    ask(server, "CONFIG", "SET", "maxmemory-policy", "volatile-lru")
    assert broken_promises(server.url) == {"nothing_evicted"}
    ask(server, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
    assert broken_promises(server.url) == {"one_holder", "nothing_evicted", "messages_kept"}
    assert "Set maxmemory-policy noeviction" in checked(server.url, **STRICT)[1]
    assert "allkeys-lru" not in checked(server.url)[1], "an accepted risk is no warning"


@pytest.mark.parametrize(
    ("command", "advice"),
    [
        ("ACL SETUSER app resetpass >other", "does not accept the user and password"),
        ("ACL SETUSER app -zadd resetchannels", "ACL SETUSER app +zadd '&simpul:simpul:*'"),
        ("ACL SETUSER app -@dangerous", "ACL SETUSER app +info"),
        ("ACL SETUSER app -del -unlink -pexpire -pexpireat -set", "+del +set"),
        ("CONFIG SET maxmemory 1", "memory"),
        ("CONFIG SET min-replicas-to-write 1", "replicas"),
        ("REPLICAOF 127.0.0.1 {port}", "its role is slave"),
    ],
)
def test_check_explains_why_a_server_is_unusable(server, command, advice):
    ask(server, "ACL", "SETUSER", "app", "on", ">s3cret", "~*", "&*", "+@all")
    ask(server, *command.format(port=free_port()).split())
    code, said = checked(server.url.replace("//", "//app:s3cret@"))
    assert (code, advice in said, "s3cret" in said) == (1, True, False), said
    assert ask(server, "DBSIZE") == 0


def test_check_tests_permissions_on_a_server_that_refuses_scripts_without_keys(server):
    with proxied(server) as proxy:
        proxy.refuses = is_keyless_script
        assert checked(proxy.url)[1].startswith("yes")
        ask(server, "ACL", "SETUSER", "default", "-zadd")
        code, said = checked(proxy.url)
        assert (code, "ACL SETUSER default +zadd" in said) == (1, True), said


@pytest.mark.parametrize(("word", "name"), [(b"redis.pcall", "EVAL"), (b"SCAN 0 COUNT", "SCAN")])
def test_check_reports_a_probe_that_could_not_run(server, word, name):
    with proxied(server) as proxy:
        proxy.refuses = lambda command: word in b" ".join(command)
        code, said = checked(proxy.url)
    assert (code, said.split()[0]) == (0, "unknown")
    assert f"{name} (ERR refused by the provider)" in said


@pytest.mark.slow
def test_node_serves_and_warns_if_its_permission_probe_cannot_run(tmp_path, server):
    ask(server, "ACL", "SETUSER", "default", "-xadd")
    with proxied(server) as proxy:
        proxy.refuses = is_keyless_script
        with cluster(tmp_path, proxy.url, nodes=1) as (node,):
            (view,) = node.get("/cluster").json["redis"].values()
            assert "simpul check" in view["risks"]["commands_untested"]
            assert node.post("/queue/publish", {"topic": "t", "data": 1}).status == 200


def test_check_reports_that_a_password_is_required(server):
    ask(server, "CONFIG", "SET", "requirepass", "s3cret")
    code, said = checked(server.url)
    assert (code, "it requires a password" in said) == (1, True), said


def test_check_reads_the_durability_settings_like_a_node(tmp_path, server):
    def risks(**settings):
        return checked(server.url, "--json", **settings)[1]["servers"][0]["risks"].keys() - {"restart_loses"}

    assert checked(server.url, SIMPUL_DURABILITY="disk")[0] == checked(server.url, SIMPUL_IN_SYNC_MIN="x")[0] == 2
    assert risks(SIMPUL_DURABILITY="fsync") == {"fsync_absent"}
    code, said = checked(server.url, SIMPUL_IN_SYNC_MIN="1")
    assert (code, "SIMPUL_IN_SYNC_MIN=1" in said) == (1, True), said
    ask(server, "CONFIG", "SET", "repl-diskless-sync-delay", "0")
    with redis_server(tmp_path / "replica", DEFAULT_FLAVOUR, "--replicaof", f"127.0.0.1 {server.port}") as replica:
        wait_until(lambda: ask(replica, "INFO", "replication")["master_link_status"] == "up", "the first copy")
        wait_until(lambda: "online" in str(ask(server, "INFO", "replication")), "the replica")
        assert checked(server.url, SIMPUL_IN_SYNC_MIN="1")[0] == 0
        assert (risks(), risks(SIMPUL_DURABILITY="primary")) == (set(), {"failover_loses"})


def test_check_and_node_warn_of_a_url_path_that_is_not_a_database(tmp_path, server):
    url = f"redis://127.0.0.1:{server.port}/db5"
    (warning,) = checked(url, "--json")[1]["warnings"]
    assert "database 0 is used" in warning
    assert f"warning {warning}" in checked(url)[1]
    with cluster(tmp_path, url, nodes=1) as (node,):
        assert warning in node.log.read_text()


def test_check_suggests_the_right_url_for_the_wrong_topology(tmp_path, server):
    sentinel = Watched(tmp_path / "watched", DEFAULT_FLAVOUR).sentinels[0].start()
    try:
        assert f"redis+sentinel://127.0.0.1:{sentinel.port}/SERVICE" in checked(f"redis://127.0.0.1:{sentinel.port}")[1]
    finally:
        sentinel.kill()
    assert "without +cluster" in checked(f"redis+cluster://127.0.0.1:{server.port}")[1]
    assert "no database with the number" in checked(f"redis://127.0.0.1:{server.port}/99")[1]
    assert "Check the address" in checked(f"redis://127.0.0.1:{free_port()}")[1]
    assert checked("redis://127.0.0.1?ssl=perhaps")[0] == 2


@pytest.mark.slow
def test_every_primary_of_a_cluster_is_checked(tmp_path):
    with redis_cluster(tmp_path, DEFAULT_FLAVOUR) as redis:
        first, _, last = redis.primaries
        ask(last, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
        code, report = checked(f"redis+cluster://127.0.0.1:{first.port}", "--json")
        assert "commands_untested" not in str(report)
        evicting = [one["address"] for one in report["servers"] if "evicts_any_key" in one["risks"]]
        assert (code, len(report["servers"]), evicting) == (0, 3, [f"127.0.0.1:{last.port}"])
        assert [ask(one, "DBSIZE") for one in redis.servers] == [0, 0, 0]
        code, said = checked(first.url)
        assert (code, f"redis+cluster://127.0.0.1:{first.port}" in said) == (1, True)

"""`simpul check` on a replication group, and the documented Redis user of a group."""

import re
import subprocess

import pytest

from simpul_server.store.connection.redis_permissions import OF_GROUP
from tests.cluster.redis.check_command import checked
from tests.cluster.redis.documented_user import GROUPED, Served, group_options, with_user
from tests.cluster.redis.group_commands.group_operator import message_ids, publish, simpul
from tests.harness.clients.traffic import use_every_operation
from tests.harness.manual_pages import page
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, ReplicationGroup, replication_group
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEFAULT_FLAVOUR, cluster, wait_until, wait_until_serving

pytestmark = pytest.mark.slow

FLAVOURS = cases(("redis-6.2", "redis-8", "valkey-9"), in_ci=["redis-6.2"])


def faults_of(url: str, **settings: str) -> dict[str, str]:
    code, report = checked(url, "--json", **settings)
    faults = {server["address"]: server["fault"] for server in report["servers"] if server["fault"]}
    assert (code, report["works"]) == ((1, False) if faults else (0, True))
    return faults


def warnings_of(url: str) -> str:
    return " ".join(checked(url, "--json")[1]["warnings"])


def roles_and_data(group: ReplicationGroup) -> list[tuple[object, ...]]:
    infos = (server.info("default") for server in group.servers)
    return [(info["role"], info.get("master_port"), info["master_replid"], info.get("db0")) for info in infos]


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_documented_group_user_passes_the_check_and_both_kinds_of_failover(tmp_path, flavour):
    with replication_group(tmp_path, (flavour,) * 3, *group_options()) as group:
        url = f"{with_user(group.url)}/2"
        assert faults_of(url) == {}
        with cluster(tmp_path, url, 1, **PATIENT) as (node,):
            first, *_ = group.wait_until_in_sync(node)
            use_every_operation(node, "before")
            publish(node, "before")
            assert {client["user"] for client in first.client().client_list("replica")} == {"simpul-replica"}

            first.kill()
            publish(node, "after the crash")
            first.start()
            assert simpul(node.url, "redis", "wait").exit_code == 0
            assert simpul(node.url, "redis", "failover", first.address).exit_code == 0
            group.wait_until_in_sync(node)
            wait_until_serving(node)
            use_every_operation(node, "after")

            assert message_ids(node) == ["before", "after the crash"]
            cluster_id = node.get("/cluster").json["cluster_id"]
            assert ask(first, "GET", "simpul:group-owner") == cluster_id.encode()
            _, report = checked(url, "--json")
            assert sorted(server["role"] for server in report["servers"]) == ["primary", "replica", "replica"]
            assert (report["works"], report["warnings"]) == (True, [])
            refused = Served(url, group.servers, GROUPED, first.kill).refusals()
            assert refused <= {"config", "config|get", "client", "client|setinfo", "waitaof"}


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_check_names_each_permission_that_an_unassigned_server_lacks(tmp_path, flavour):
    of_a_primary = ("+zadd", "+evalsha", "+publish", "&simpul:simpul:*")
    with replication_group(tmp_path, (flavour,) * 2, *group_options()) as group:
        url, lacking = f"{with_user(group.url)}/2", group.servers[1]
        for rule in (*OF_GROUP, "+wait", "+client|setname", "+select", *of_a_primary):
            lacking.kill()
            lacking.start()
            options = group_options(rule)
            ask(lacking, "ACL", "SETUSER", "simpul", "reset", *options[2 : options.index("--user", 1)])
            faults = faults_of(url)
            assert list(faults) == [lacking.address], rule
            if rule.startswith("+"):
                assert rule[1:].replace("|", " ") in faults[lacking.address].lower().replace("|", " ")


def test_check_before_the_first_start_changes_nothing_and_finds_what_would_block_it(tmp_path):
    with replication_group(tmp_path) as group:
        first, second, third = group.servers
        before = roles_and_data(group)
        code, text = checked(group.url, SIMPUL_DURABILITY="fsync")
        assert (code, text.count("unassigned 127.0.0.1:")) == (0, 3)
        assert "writes and the replication links are untested" in text
        assert ("is not supported here" in text) == (DEFAULT_FLAVOUR in ("redis-6.2", "redis-7"))
        assert roles_and_data(group) == before

        assert "group's 2 replicas" in str(faults_of(group.url, SIMPUL_IN_SYNC_MIN="3"))
        assert "lead to the same server" in str(faults_of(f"{group.url},localhost:{first.port}"))

        with second.client().pubsub() as sentinel:
            sentinel.subscribe("__sentinel__:hello")
            wait_until(sentinel.get_message, "the subscription")
            assert "a sentinel watches it" in faults_of(group.url)[second.address]

        third.kill()
        assert list(faults_of(group.url)) == [third.address]
        third.start_option = ()
        third.start()
        assert "Restart it with --replicaof 127.0.0.1 0" in faults_of(group.url)[third.address]

        ask(third, "SET", "of another program", 1)
        assert faults_of(group.url) == {}
        assert f"{third.address} is a primary that no cluster has chosen yet" in warnings_of(group.url)

        ask(first, "REPLICAOF", "NO", "ONE")
        ask(first, "SET", "of a third program", 1)
        ask(first, "REPLICAOF", "127.0.0.1", 0)
        assert "several servers have data of their own" in str(faults_of(group.url))

        ask(third, "SET", "simpul:simpul:{p00}:cluster", "of a cluster that enters the group")
        assert faults_of(group.url) == {}
        assert "unless the Raft log shows which copy is current" in warnings_of(group.url)


def test_check_reports_the_settings_of_a_server_that_is_not_the_primary(tmp_path):
    with replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 3, "--appendfsync", "always") as group:
        assert all(checked(group.url, "--json")[1]["promises"].values())
        ask(group.servers[2], "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
        assert "at risk a lock has one holder" in checked(group.url)[1]
        exit_code, text = checked(group.url, SIMPUL_ACCEPT_RISKS="")
        assert (exit_code, f"Redis at {group.servers[2].address} has the risk eviction" in text) == (1, True), text


def test_check_warns_of_a_small_backlog_until_its_advice_is_followed(tmp_path):
    with replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 2, "--repl-backlog-size", "1mb") as group:
        tiny, larger = group.servers
        ask(tiny, "CONFIG", "SET", "maxmemory", "16mb")
        ask(larger, "CONFIG", "SET", "maxmemory", "256mb")
        ((address, advice),) = re.findall(r"backlog of (.+?) is small.*?`(.+?)`", warnings_of(group.url))
        assert (address, advice) == (larger.address, "CONFIG SET repl-backlog-size 21mb")
        ask(larger, *advice.split())
        assert warnings_of(group.url) == ""


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_check_fails_for_a_primary_that_could_not_log_in_as_a_replica(tmp_path, flavour):
    with replication_group(tmp_path, (flavour,) * 2, *group_options()) as group:
        primary, replica = group.servers
        ask(primary, "REPLICAOF", "NO", "ONE")
        ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
        wait_until(lambda: replica.info()["master_link_status"] == "up", "the link")
        url = f"{group.url.replace('://', '://:secret@')}/2"
        with primary.client() as administrator:
            administrator.ping()
            for server in group.servers:
                ask(server, "ACL", "SETUSER", "default", ">secret")

            def faults_with(user: str, password: str) -> dict[str, str]:
                administrator.config_set("masteruser", user)
                administrator.config_set("masterauth", password)
                return faults_of(url)

            assert faults_with("simpul-replica", "another-long-password") == {}
            assert faults_with("", "secret") == {}
            assert f"is refused by {replica.address}" in faults_with("", "wrong")[primary.address]
            assert "user nobody is refused" in faults_with("nobody", "secret")[primary.address]
            assert "user simpul is refused" in faults_with("simpul", "a-long-password")[primary.address]
            ((address, fault),) = faults_with("", "").items()
            assert (address, "it has no masterauth" in fault) == (primary.address, True)
        assert f"masterauth and tls-replication of {primary.address} are untested" in checked(with_user(group.url))[1]


def test_check_warns_if_a_server_announces_another_address(tmp_path):
    with replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 2, *group_options()) as group:
        primary, replica = group.servers
        by_name, by_name_without_config = (
            url.replace("127.0.0.1", "localhost") for url in (group.url, with_user(group.url))
        )
        assert warnings_of(group.url) == ""
        assert f"localhost:{replica.port} announces its IP address" in warnings_of(by_name)
        assert "it is unknown whether replica-announce-ip" in checked(by_name_without_config)[1]

        for server in group.servers:
            ask(server, "CONFIG", "SET", "replica-announce-ip", "localhost")
        assert warnings_of(by_name) == ""
        assert f"{replica.address} announces localhost:{replica.port}" in warnings_of(group.url)

        ask(primary, "REPLICAOF", "NO", "ONE")
        ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
        wait_until(lambda: primary.info().get("slave0", {}).get("state") == "online", "the replica to connect")
        assert f"announces localhost:{replica.port}, which REDIS_URL does not" in warnings_of(with_user(group.url))


def test_check_refuses_the_group_of_another_cluster_until_that_is_removed(tmp_path):
    (removal,) = re.findall(r"shared -n 0 DEL .+", page("docs/operate/shared-redis.md").section("Remove Simpul"))
    with replication_group(tmp_path, (DEFAULT_FLAVOUR,) * 2) as group:
        with cluster(tmp_path, f"{group.url}/1", 1, **PATIENT) as (node,):
            primary, replica = group.wait_until_in_sync(node)
            wait_until(lambda: ask(replica, "GET", "simpul:group-owner"), "the owner key")
        assert faults_of(f"{group.url}/1") == {}
        assert "belongs to the cluster" in faults_of(f"{group.url}/1", CLUSTER_NAME="other")[primary.address]
        assert "belongs to the cluster" in faults_of(group.url)[replica.address]

        script = f'shared() {{ redis-cli -e -p {primary.port} -n 1 "$@"; }}; {removal}'
        assert subprocess.run(["bash", "-c", script], capture_output=True, check=True).stdout == b"2\n"
        wait_until(lambda: not faults_of(group.url), "the replica to lose the keys, too")

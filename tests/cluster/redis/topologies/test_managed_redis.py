"""Nodes on a Redis as providers run it: with blocked commands, a short INFO, eviction, tokens and moving addresses."""

import shutil
from contextlib import ExitStack

import pytest

from tests.harness.clients.traffic import use_every_operation
from tests.harness.network.redis_proxy import proxied
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, cluster, redis_server, wait_until

NOT_PROMISED = "one holder of a lock is not promised"
SHORT_INFO = ("master_replid", "maxmemory")


def risks_in_metrics(node):
    lines = node.get("/metrics").body.decode().splitlines()
    return {line.split('"')[1] for line in lines if line.startswith("simpul_store_risk{") and line.endswith(" 1.0")}


def generation(node):
    return node.get("/raft/state").json["generation"]


def test_a_node_works_without_optional_commands_and_fields_and_says_which_guards_are_off(tmp_path):
    blocked = [word for name in ("CLIENT", "CONFIG") for word in ("--rename-command", name, "")]
    with (
        redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, *blocked) as server,
        proxied(server, *SHORT_INFO) as proxy,
        cluster(tmp_path, proxy.url, nodes=1) as (node,),
    ):
        use_every_operation(node, "a")
        off = {"eviction_unknown", "identity_incomplete", "memory_unknown"}
        (view,) = node.get("/cluster").json["redis"].values()
        assert risks_in_metrics(node) == off == view["risks"].keys() - {"restart_loses"}
        logged = {name: node.log.read_text().count(view["risks"][name]) for name in off}
        assert logged == {"eviction_unknown": 0, "identity_incomplete": 0, "memory_unknown": 1}, "two are accepted"
        server.kill()
        server.start()
        wait_until(lambda: generation(node) == 2, "the restart to be noticed")


@pytest.mark.slow
def test_a_lost_grant_is_not_given_again_by_another_node_where_no_id_changes(tmp_path, server):
    with ExitStack() as stack:
        proxies = [stack.enter_context(proxied(server, *SHORT_INFO, run_id="a" * 40)) for _ in range(3)]
        first, second, _ = stack.enter_context(cluster(tmp_path, [proxy.url for proxy in proxies]))
        ask(server, "SAVE")
        (tmp_path / "older").mkdir()
        shutil.copy(server.folder / "dump.rdb", tmp_path / "older")
        older = stack.enter_context(redis_server(tmp_path / "older"))
        lock = {"resource": "r", "timeout": 0}
        wait_until(lambda: first.post("/lock/acquire", {**lock, "owner": "a"}).status == 200, "the grant")
        proxies[0].refuse()  # the node that knows of the grant cannot look for it
        for proxy in proxies[1:]:
            proxy.retarget(older.port)

        def answer():
            got = second.post("/lock/acquire", {**lock, "owner": "b"})
            return got if got.status < 500 else None

        assert wait_until(answer, "an answer from the older data").status == 409
        assert generation(second) == 2


def test_a_policy_that_evicts_locks_is_reported_in_log_and_metrics(tmp_path, server):
    with cluster(tmp_path, server.url, nodes=1, SIMPUL_ACCEPT_RISKS="crash") as (node,):
        assert risks_in_metrics(node) == set()
        ask(server, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
        wait_until(lambda: risks_in_metrics(node) == {"evicts_any_key"}, "the metric")
        wait_until(lambda: NOT_PROMISED in node.log.read_text(), "the log")
        assert node.get("/readyz").status == 200


@pytest.mark.slow
def test_a_redis_cluster_configured_as_a_single_server_gets_the_right_url_suggested(tmp_path):
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        node = NodeProcess(tmp_path, redis.primaries[0].url).start(ready=False)
        try:
            url = f"redis+cluster://127.0.0.1:{redis.primaries[0].port}"
            wait_until(lambda: url in node.get("/readyz").json["detail"], "the advice")
        finally:
            node.stop()


def test_a_cluster_with_one_shard_works_as_one_server(tmp_path, server):
    with proxied(server, cluster_enabled="1") as proxy, cluster(tmp_path, proxy.url, nodes=1) as (node,):
        node.ok("/cache/put", key="k", value=1)


def test_a_new_connection_uses_the_password_that_is_in_the_file_now(tmp_path, server):
    file = tmp_path / "token"
    file.write_text("first\n")
    ask(server, "ACL", "SETUSER", "app", "on", ">first", "~*", "&*", "+@all")
    with cluster(tmp_path, f"{server.url}?username=app&password_file={file}", nodes=1) as (node,):
        token = "host/?Action=connect&X=a%2Fb+c@d#e"
        file.write_text(token)
        ask(server, "ACL", "SETUSER", "app", "resetpass", f">{token}")
        assert ask(server, "CLIENT", "KILL", "USER", "app") == 2
        wait_until(lambda: b"simpul_store_connects_total 2" in node.get("/metrics").body, "a new connection")
        node.wait_for("/readyz")


@pytest.mark.slow
@pytest.mark.parametrize("stays", ["links", "subscriptions"])
def test_link_and_subscription_move_together_when_the_address_leads_to_another_server(tmp_path, server, stays):
    def clients(of):
        return {one["name"] for one in of.kept_client().client_list()} - {""}

    with (
        redis_server(tmp_path / "other") as other,
        proxied(server) as proxy,
        cluster(tmp_path, proxy.url, nodes=1),
    ):
        proxy.target_port = other.port
        proxy.drop(**{stays: False})
        wait_until(lambda: other.kept_client().pubsub_channels("*wake*"), "the subscription to move")
        wait_until(lambda: (clients(server), clients(other)) == (set(), {"simpul-n1", "simpul-n1-sub"}), "both to move")

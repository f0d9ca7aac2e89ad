"""The Redis user of docs/reference/redis-user.md has all the rights that nodes need, and no others."""

import re
import shlex
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

import pytest

from simpul_server.store.connection.redis_permissions import WELCOME
from tests.cluster.redis.documented_user import ALONE, DISPENSABLE, SENTINELS, Served, clustered, with_user, words_of
from tests.harness.clients.traffic import use_every_operation
from tests.harness.nodes.edited_releases import STEP_OF_TWO, activate, release, scripts_of, simpul, stage, upgrade
from tests.harness.redis.redis_servers import ask, watched
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    ROOT,
    NodeProcess,
    RedisServer,
    cluster,
    redis_server,
    wait_until,
    wait_until_serving,
)


@contextmanager
def standalone(folder: Path, flavour: str) -> Iterator[Served]:
    with redis_server(folder, flavour) as server:

        def restart() -> None:
            server.kill()
            server.start()
            ask(server, *words_of(ALONE))

        yield Served(with_user(server.url), [server], ALONE, restart)


@contextmanager
def behind_sentinels(folder: Path, flavour: str) -> Iterator[Served]:
    with watched(folder, flavour) as redis:
        for sentinel in redis.sentinels:
            ask(sentinel, *words_of(SENTINELS))
        url = f"{with_user(redis.url)}?sentinel_username=simpul&sentinel_password=a-long-password"
        yield Served(url, [redis.primary, redis.replica], ALONE, redis.primary.kill)


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("topology", "flavour"),
    [(standalone, "redis-6.2"), (behind_sentinels, "redis-7"), (clustered, DEFAULT_FLAVOUR)],
)
def test_the_documented_acl_user_permits_everything_that_nodes_do(
    tmp_path: Path, topology: Callable[[Path, str], AbstractContextManager[Served]], flavour: str
) -> None:
    newer = release(tmp_path / "newer", STEP_OF_TWO)
    with topology(tmp_path / "redis", flavour) as redis:
        redis.make_user()
        with cluster(tmp_path, redis.url, nodes=1) as (node,):
            use_every_operation(node, "before")
            upgrade(node, newer)
            assert stage(node, scripts_of(newer)).status == 200
            wait_until(lambda: activate(node, scripts_of(newer)).status == 200, "a set that is loaded")
            refused = redis.refusals()
            generation = node.get("/raft/state").json["generation"]
            redis.lose_data()
            wait_until_serving(node, generation=generation + 1)
            wait_until(lambda: b"simpul_store_up 1.0" in node.get("/metrics").body, "all of Redis")
            use_every_operation(node, "after")
            assert node.get("/locks?prefix=before").status == 200
            status = simpul(ROOT, "status", "--url", node.url)
            assert "locks, queues and caches work" in status.stdout, status
            assert "unknown" in status.stdout, "it does without CONFIG"
            assert (refused | redis.refusals()) <= DISPENSABLE


@pytest.mark.slow
@pytest.mark.parametrize(("topology", "flavour"), [(standalone, "redis-7"), (clustered, DEFAULT_FLAVOUR)])
def test_a_node_asks_for_exactly_the_documented_acl_rules(
    tmp_path: Path, topology: Callable[[Path, str], AbstractContextManager[Served]], flavour: str
) -> None:
    with topology(tmp_path / "redis", flavour) as redis:
        words = words_of(redis.section)
        ways_in = words.index(">a-long-password") + 1
        give(redis.servers, *words[3:ways_in])
        node, suggested = NodeProcess(tmp_path, redis.url), set[str]()

        def is_ready() -> bool:
            answer = node.get("/readyz")
            rules = suggested_rules(answer.json.get("detail", ""))
            suggested.update(rules)
            give(redis.servers, *rules)
            return answer.status == 200

        try:
            node.start(ready=False)
            wait_until(is_ready, "the node to have all rights")
        finally:
            node.stop()
        assert suggested == {*words[ways_in:]} - {f"+{command}" for command in (*WELCOME, "select")}
        left = [key for server in redis.servers for key in ask(server, "KEYS", "*rights*")]
        assert not left, "nothing is left of a trial"


def give(servers: list[RedisServer], *rules: str) -> None:
    for server in servers:
        ask(server, "ACL", "SETUSER", "simpul", *rules)


def suggested_rules(detail: str) -> list[str]:
    """Return the ACL rules that an error asks the operator to grant."""
    suggested = re.search(r"ACL SETUSER simpul (.+?)\. Nothing", detail)
    return shlex.split(suggested[1]) if suggested else []


GROUP = [
    {"op": "queue.publish", "topic": "{g}:t", "data": 1, "id": "m"},
    {"op": "cache.put", "key": "{g}:k", "value": 1},
]


def reports_missing_rule(node: NodeProcess, rule: str) -> bool:
    answer = node.post("/cache/put", {"key": "k", "value": 1})
    return answer.json.get("code") == "store_rights_missing" and suggested_rules(answer.json["detail"]) == [rule]


@contextmanager
def node_of_a_user_with_all_rights(folder: Path, server: RedisServer) -> Iterator[NodeProcess]:
    give([server], "reset", "on", ">a-long-password", "~*", "&*", "+@all")
    with cluster(folder, with_user(server.url), nodes=1) as (node,):
        yield node


@pytest.mark.slow
@pytest.mark.parametrize(("taken", "rule"), [("resetchannels", "&simpul:simpul:*"), ("-publish", "+publish")])
def test_a_node_detects_that_scripts_lost_the_publish_permission(
    tmp_path: Path, any_server: RedisServer, taken: str, rule: str
) -> None:
    with node_of_a_user_with_all_rights(tmp_path, any_server) as node:
        give([any_server], taken)
        wait_until(lambda: reports_missing_rule(node, rule), "the missing permission to be reported")
        give([any_server], rule)
        wait_until(lambda: node.get("/readyz").status == 200, "the node to go on once it has the right")


def test_a_group_that_redis_stopped_half_way_is_an_unknown_outcome(tmp_path: Path, any_server: RedisServer) -> None:
    with node_of_a_user_with_all_rights(tmp_path, any_server) as node:
        assert node.post("/queue/publish", {"topic": "{g}:t", "data": "first"}).status == 200
        give([any_server], "-set")
        unknown = node.post("/atomic", {"operations": GROUP, "request_id": "r"})
        (messages,) = any_server.client().keys("*{p*}:messages:{g}:t")
        assert any_server.client().hlen(messages) == 2, "the message was published before Redis stopped"
        assert (unknown.status, unknown.json["code"], unknown.json["retry"]) == (504, "outcome_unknown", "same-id")
        wait_until(lambda: reports_missing_rule(node, "+set"), "the missing permission to be reported")

"""A node whose time tests can move."""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from simpul_server.access.credential import Credential
from tests.harness.support import Answer, NodeProcess, RedisServer, founders, redis_server, running

PATH = "/test/advance"
SECRET = "the-secret-of-this-cluster"
ROOT_KEY = f"Bearer {Credential.root(SECRET)}"
YEAR_MS = 365 * 86_400_000


def movable(folder: Path, redis_url: str, **env: str) -> NodeProcess:
    (node,) = founders(folder, redis_url, 1, SIMPUL_MOVABLE_TIME="1", SIMPUL_CLUSTER_SECRET=SECRET, **env)
    # With another command it is not forked. A forked node would miss the variable, which is read on import.
    node.command = (sys.executable, "-B", *node.command[1:])
    return node


@pytest.fixture(scope="module")
def own_redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("redis")) as server:
        yield server


@pytest.fixture(scope="module")
def movable_node(tmp_path_factory: pytest.TempPathFactory, own_redis: RedisServer) -> Iterator[NodeProcess]:
    with running([movable(tmp_path_factory.mktemp("node"), own_redis.url, SIMPUL_ACCESS="keys")]) as (node,):
        yield node


def advance(node: NodeProcess, body: object) -> Answer:
    return node.post(PATH, body, Authorization=ROOT_KEY)


@pytest.mark.slow
def test_the_keys_of_other_programs_keep_their_time(movable_node: NodeProcess, own_redis: RedisServer) -> None:
    with own_redis.client() as client:
        for name in ("session", "simpul:another:key"):
            client.set(name, 1, ex=600)
        assert advance(movable_node, {"ms": 700_000}).status == 200
        assert client.exists("session", "simpul:another:key") == 2


@pytest.mark.slow
@pytest.mark.parametrize("body", [{}, {"ms": 1.5}, {"ms": 1e30}, {"ms": 10**15}, {"ms": -(10**15)}])
def test_a_bad_request_names_the_field_and_moves_nothing(movable_node: NodeProcess, body: object) -> None:
    before_ms = advance(movable_node, {"ms": 0}).json["now_ms"]
    answer = advance(movable_node, body)
    assert (answer.status // 100, answer.json.get("field")) == (4, "ms")
    assert 0 <= advance(movable_node, {"ms": 0}).json["now_ms"] - before_ms < 60_000


def test_an_empty_body_is_refused(movable_node: NodeProcess) -> None:
    assert advance(movable_node, b"").json["code"] == "body_not_json"


def test_the_limit_holds_for_all_moves_together(movable_node: NodeProcess) -> None:
    assert advance(movable_node, {"ms": 60 * YEAR_MS}).status == 200
    assert advance(movable_node, {"ms": 60 * YEAR_MS}).json.get("field") == "ms"
    assert advance(movable_node, {"ms": -60 * YEAR_MS}).status == 200


def test_only_an_operator_may_move_the_time(movable_node: NodeProcess) -> None:
    key = Credential.make()
    request = {"digest": key.digest.hex(), "name": "reader", "allow": ["cluster:read"]}
    made = movable_node.post("/access/create-key", request, Authorization=ROOT_KEY)
    assert made.status == 200, made
    assert movable_node.post(PATH, {"ms": 1}, Authorization=f"Bearer {key}").json.get("code") == "scope_missing"
    assert movable_node.post(PATH, {"ms": 1}).json["code"] == "key_missing"


def test_the_node_still_describes_its_api(movable_node: NodeProcess) -> None:
    assert PATH in movable_node.get("/openapi.json").json["paths"]


def test_the_node_warns_once(movable_node: NodeProcess) -> None:
    assert movable_node.log.read_text().count("SIMPUL_MOVABLE_TIME") == 1


def test_the_node_does_not_start_beyond_loopback(tmp_path: Path, own_redis: RedisServer) -> None:
    node = movable(tmp_path, own_redis.url, SIMPUL_HOST="0.0.0.0", SIMPUL_ACCESS="open")  # noqa: S104
    with pytest.raises(AssertionError, match=r"(?s)the node ended.*SIMPUL_MOVABLE_TIME=1 is only"), running([node]):
        pass


@pytest.mark.slow
def test_catch_up_follows_a_cancel_through_descendants_in_other_partitions(movable_node: NodeProcess) -> None:
    def send(operation: str, level: int, **body: Any) -> Any:
        response = movable_node.post(f"/queue/{operation}", {"topic": f"level-{level}", **body}, Authorization=ROOT_KEY)
        assert response.status == 200
        return response.json

    send("publish", 0, id="root", data=0)
    for level in range(8):
        step = {"receipt": send("consume", level)["receipt"], "name": "s"}
        send("children", level, **step, children_topic=f"level-{level + 1}", count=1, messages=[{"data": 0}])
        send("suspend", level, **step, kind="children", duration_ms=YEAR_MS)
    send("cancel", 0, id="root")
    while not advance(movable_node, {"ms": 0, "catch_up": True}).json["is_done"]:
        pass
    assert send("consume", 8)["message"] is None

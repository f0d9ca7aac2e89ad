"""Removal by prefix over HTTP: everything that begins so and was put before, and nothing else."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from tests.harness.support import NodeProcess, RedisServer, redis_server, shared_cluster, wait_until


@pytest.fixture(scope="module")
def pair(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[list[NodeProcess], RedisServer]]:
    folder = tmp_path_factory.mktemp("prefix")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, nodes=3) as nodes:
        yield nodes, server


def put(node: NodeProcess, *keys: str, **more: Any) -> None:
    for key in keys:
        assert node.post("/cache/put", {"key": key, "value": key, **more}).status == 200


def found(node: NodeProcess, *keys: str) -> list[str]:
    """Keys with a value, wherever it is read."""
    entries = node.post("/cache/mget", {"keys": list(keys)}).json["entries"]
    return [key for key, entry in zip(keys, entries, strict=True) if entry["found"]]


def remove(node: NodeProcess, prefix: str, **more: Any) -> Any:
    return node.ok("/cache/invalidate", prefix=prefix, **more)


@pytest.mark.slow
def test_keys_put_before_anybody_removed_by_prefix_are_found(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, two, three), server = pair
    keys = [f"user:7:{number}" for number in range(97)]
    put(one, *keys, "user:70", "users", "other")
    assert found(two, *keys) == keys
    with server.client() as client:
        assert not client.keys("*}:names"), "a cluster that never removes by prefix keeps no names"
    assert remove(three, "user:7:") == {"ok": True, "invalidated": 97}
    assert found(three, *keys, "user:70", "users", "other") == ["user:70", "users", "other"]
    wait_until(lambda: not found(two, *keys), "the near cache of another node to receive the invalidation")
    assert remove(one, "user:7:") == {"ok": True, "invalidated": 0}


def test_prefix_removal_finds_later_keys_of_every_kind_of_write(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, two, three), _ = pair
    remove(one, "none:")
    put(two, "new:1")
    put(three, "new:2", tags=["t"])
    assert one.post("/cache/mput", {"items": [{"key": "new:3", "value": 1}, {"key": "new:4", "value": 1}]}).json["ok"]
    token = two.post("/cache/get", {"key": "new:5", "fill_ms": 60_000}).json["fill_token"]
    put(two, "new:6", request_id="once")
    put(two, "new:6", request_id="once")
    assert remove(two, "new:") == {"ok": True, "invalidated": 5}
    late = two.post("/cache/put", {"key": "new:5", "value": "read before", "fill_token": token})
    assert late.json["code"] == "fill_superseded"
    assert found(one, *(f"new:{number}" for number in range(7))) == []


def test_prefix_within_one_partition_queries_only_that_partition(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, two, _), _ = pair
    put(one, "{cart}:1", "{cart}:2", "{cart2}:1")
    assert remove(two, "{cart}")["invalidated"] == 2
    put(one, "{cart}:1")
    assert remove(two, "{ca")["invalidated"] == 2


def test_invalidate_all_removes_every_value(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, two, _), server = pair
    put(one, "a", "bb", "é", "a key of its own")
    assert remove(two, "", all=True)["invalidated"] >= 4
    with server.client() as client:
        assert not client.keys("*}:cache:*")
    put(one, "a", "ab")
    assert remove(two, "a", all=True)["invalidated"] == 2


@pytest.mark.first_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/cache/put", {"key": "{ends}:#", "value": 1}),
        ("/cache/mput", {"items": [{"key": "{ends}:#", "value": 1}]}),
        ("/cache/increment", {"key": "{ends}:#"}),
        ("/cache/get", {"key": "{ends}:unmade #", "fill_ms": 50}),
        ("/atomic", {"operations": [{"op": "cache.put", "key": "{ends}:#", "value": 1}]}),
        ("/atomic", {"operations": [{"op": "cache.increment", "key": "{ends}:#"}]}),
    ],
    ids=["put", "mput", "increment", "lease to fill", "atomic put", "atomic increment"],
)
def test_expired_keys_are_swept_from_the_name_index_while_others_are_written(
    pair: tuple[list[NodeProcess], RedisServer], path: str, body: dict[str, Any]
) -> None:
    (one, two, _), server = pair
    remove(one, "none:")
    put(one, *(f"{{ends}}:{number}" for number in range(20)), ttl_ms=1)
    with server.client() as client:
        (names,) = (key for key in client.keys("*}:names") if client.zscore(key, "{ends}:0") is not None)

        def swept() -> bool:
            for number in range(64):
                numbered = json.loads(json.dumps(body).replace("#", f"new{number}"))
                assert two.post(path, numbered).status == 200
            return client.zscore(names, "{ends}:0") is None and client.zscore(names, "{ends}:9") is None

        wait_until(swept, "names of values that ended to be forgotten")


def test_key_name_index_is_rebuilt_after_redis_loses_it(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, two, _), server = pair
    remove(one, "none:")
    put(one, "again:1", "again:2")
    with server.client() as client:
        client.delete(*client.keys("*}:names"))
    assert remove(two, "again:") == {"ok": True, "invalidated": 2}


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"prefix": ""}, "prefix"),
        ({"prefix": "ab"}, "prefix"),
        ({"prefix": "é"}, "prefix"),
        ({"prefix": "ab", "all": False}, "prefix"),
        ({"prefix": "a\nb", "all": True}, "prefix"),
        ({"prefix": "x" * 513}, "prefix"),
        ({"prefix": "é" * 257}, "prefix"),
        ({"prefix": 7}, "prefix"),
        ({"prefix": "abc", "all": 1}, "all"),
        ({"prefix": "abc", "key": "k"}, "prefix"),
        ({"prefix": "abc", "tag": "t"}, "prefix"),
        ({"key": "k", "all": True}, "all"),
        ({"all": True}, "prefix"),
    ],
    ids=repr,
)
def test_invalid_prefix_is_refused_and_removes_nothing(
    pair: tuple[list[NodeProcess], RedisServer], body: Any, field: str
) -> None:
    (one, _, _), _ = pair
    put(one, "abc", "k")
    answer = one.post("/cache/invalidate", body)
    assert (answer.status, answer.json["field"]) == (422, field)
    assert found(one, "abc", "k") == ["abc", "k"]


@pytest.mark.parametrize("field", ["tag", "prefix"])
def test_retry_with_a_request_id_leaves_later_values(pair: tuple[list[NodeProcess], RedisServer], field: str) -> None:
    (one, two, _), _ = pair
    name = f"retried-{field}"
    request = {field: name, "request_id": name}
    put(one, f"{name}:1", f"{name}:2", tags=[name])
    assert one.ok("/cache/invalidate", **request)["invalidated"] == 2
    put(two, f"{name}:3", tags=[name])
    assert two.ok("/cache/invalidate", **request)["invalidated"] == 2
    assert found(two, f"{name}:3") == [f"{name}:3"]


@pytest.mark.slow
def test_request_that_left_more_goes_on_under_the_same_id(pair: tuple[list[NodeProcess], RedisServer]) -> None:
    (one, _, _), _ = pair
    for number in range(1001):
        one.ok("/cache/put", key=f"{{large}}:{number}", value=1, tags=["large"])
    responses = [one.ok("/cache/invalidate", tag="large", request_id="large") for _ in range(2)]
    assert responses == [{"ok": True, "invalidated": 1000, "more": True}, {"ok": True, "invalidated": 1}]

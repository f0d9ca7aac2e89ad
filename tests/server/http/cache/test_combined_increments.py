"""The combined form of /cache/increment. test_combined_puts.py has the rules that all combined forms share."""

from collections.abc import Callable

import pytest
import redis

from simpul_server.access.credential import Credential
from simpul_server.cache.context import CacheContext
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import Answer, wait_until

Name = Callable[[], str]


def combined(node: LoopNode, keys: list[str], headers: dict[str, str] | None = None, **fields) -> Answer:
    calls = [{"key": key, "by": 2} for key in keys]
    return node.post("/cache/increment", {"increments": calls, **fields}, Simpul_Combine="1", **headers or {})


def values(node: LoopNode, keys: list[str]) -> list[object]:
    return [entry["value"] for entry in node.ok("/cache/mget", keys=keys)["entries"]]


def is_offered(node: LoopNode) -> bool:
    return "combines" in node.post("/cache/increment", {"key": "offer"}, Simpul_Combine="1").json


def test_increments_of_several_partitions_are_read_at_once_through_the_node(loop_node: LoopNode, name: Name) -> None:
    keys = [name() for _ in range(10)] + [f"{{{name()}}}é"]
    for expected in (2, 4):
        assert combined(loop_node, keys).json["values"] == values(loop_node, keys) == [expected] * len(keys)


def test_retry_adds_nothing_again_and_nothing_that_its_first_attempt_left_out(loop_node: LoopNode, name: Name) -> None:
    keys, request_id = [name(), name()], name()
    assert combined(loop_node, keys, request_id=request_id, cancelled=[0]).json["values"] == [None, 2]
    assert combined(loop_node, keys, request_id=request_id).json["values"] == [None, 2]
    assert combined(loop_node, keys[:1], request_id=request_id).json["code"] == "request_id_reused"
    assert values(loop_node, keys) == [None, 2]


def test_each_increment_needs_a_valid_key_and_its_scope(loop_node: LoopNode, name: Name) -> None:
    key, credential = name(), Credential.make()
    loop_node.ok("/access/create-key", name="test", digest=credential.digest.hex(), allow=[f"cache:write:{key}"])
    headers = {"Authorization": f"Bearer {credential}"}
    assert combined(loop_node, [key, "line\nbreak"]).json["code"] == "field_invalid"
    assert combined(loop_node, [key, "other"], headers).json["code"] == "scope_missing"
    assert combined(loop_node, [key, key], headers).json["values"] == [2, 4]


def test_increments_are_not_combined_without_the_script_as_before_the_activation(loop_node, name, monkeypatch) -> None:
    wait_until(lambda: is_offered(loop_node), "the offer")
    scripts = loop_node.context.scripts
    monkeypatch.setattr(scripts, "_usable_names", scripts._usable_names - {"cache.increment_combined"})
    assert not is_offered(loop_node)
    assert combined(loop_node, [name(), name()]).json["values"] == [None, None]


@pytest.mark.slow
@pytest.mark.parametrize("lost", ["fence", "versions"])
def test_loss_in_the_partition_of_a_later_increment_is_resolved_before_any_is_added(tmp_path, lost: str) -> None:
    with shared_loop_node(tmp_path) as node, redis.Redis.from_url(node.env["REDIS_URL"]) as server:
        first, later = (node.context.by_type[CacheContext].keys.partition_of(key) for key in (b"a", b"b"))
        assert first is not later
        version = node.ok("/cache/increment", key="b")["version"]
        server.delete(getattr(later, lost))
        assert combined(node, ["a", "b"], request_id="r").json["values"] == [2, 3]
        assert node.ok("/cache/mget", keys=["b"])["entries"][0]["version"] > version

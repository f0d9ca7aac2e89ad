"""The combined form of /cache/rate-limit. test_combined_puts.py has the rules that all combined forms share."""

from collections.abc import Callable

import pytest
import redis

from simpul_server.access.credential import Credential
from simpul_server.cache.context import CacheContext
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import Answer, wait_until

Name = Callable[[], str]
LIMIT = {"limit": 5, "per_ms": 86_400_000}
ALLOWED, SKIPPED = 0, -1


def combined(node: LoopNode, costs: list[tuple[str, int]], headers: dict[str, str] | None = None, **fields) -> Answer:
    calls = [{"key": key, "cost": cost, **LIMIT} for key, cost in costs]
    return node.post("/cache/rate-limit", {"calls": calls, **fields}, Simpul_Combine="1", **headers or {})


def remaining(node: LoopNode, *keys: str) -> list[int]:
    return [node.ok("/cache/rate-limit", key=key, cost=0, **LIMIT)["remaining"] for key in keys]


def is_offered(node: LoopNode) -> bool:
    return "combines" in node.post("/cache/rate-limit", {"key": "offer", "cost": 0, **LIMIT}, Simpul_Combine="1").json


def test_calls_of_several_partitions_share_the_counts_of_single_calls(loop_node: LoopNode, name: Name) -> None:
    keys = [name() for _ in range(10)] + [f"{{{name()}}}é"]
    response = combined(loop_node, [(key, 2) for key in keys]).json
    assert (response["verdicts"], remaining(loop_node, *keys)) == ([ALLOWED, 3] * len(keys), [3] * len(keys))
    refund = {"key": keys[-1], "per_ms": LIMIT["per_ms"], "admitted_ms": response["admitted_ms"], "change": -2}
    assert loop_node.ok("/cache/correct-rate-limit", **refund, request_id=name()) == {"applied": -2}


def test_retry_counts_no_call_again_and_none_that_its_first_attempt_left_out(loop_node: LoopNode, name: Name) -> None:
    costs, request_id = [(name(), 1), (name(), 2)], name()
    response = combined(loop_node, costs, request_id=request_id, cancelled=[0]).json
    assert combined(loop_node, costs, request_id=request_id).json["verdicts"] == response["verdicts"]
    assert response["verdicts"] == [SKIPPED, 0, ALLOWED, 3]
    assert combined(loop_node, costs[:1], request_id=request_id).json["code"] == "request_id_reused"
    assert remaining(loop_node, *dict(costs)) == [5, 3]


@pytest.mark.parametrize("invalid", [("line\nbreak", 1), ("costly", 6)], ids=["key", "cost"])
def test_request_with_an_invalid_call_counts_nothing(loop_node: LoopNode, name: Name, invalid) -> None:
    key = name()
    assert combined(loop_node, [(key, 1), invalid]).json["code"] == "field_invalid"
    assert remaining(loop_node, key) == [5]


def test_each_rate_limit_needs_the_scope_of_its_key(loop_node: LoopNode, name: Name) -> None:
    key, credential = name(), Credential.make()
    loop_node.ok("/access/create-key", name="test", digest=credential.digest.hex(), allow=[f"cache:write:{key}"])
    headers = {"Authorization": f"Bearer {credential}"}
    assert combined(loop_node, [(key, 1), ("other", 1)], headers).json["code"] == "scope_missing"
    assert combined(loop_node, [(key, 1), (key, 1)], headers).json["verdicts"] == [ALLOWED, 4, ALLOWED, 3]


def test_combining_rate_limits_is_not_offered_without_its_script(loop_node: LoopNode, monkeypatch) -> None:
    wait_until(lambda: is_offered(loop_node), "the offer")
    scripts = loop_node.context.scripts
    monkeypatch.setattr(scripts, "_usable_names", scripts._usable_names - {"cache.rate_limit_combined"})
    assert not is_offered(loop_node)


@pytest.mark.slow
def test_missing_fence_skips_a_later_call_and_is_resolved_for_the_first(tmp_path) -> None:
    with shared_loop_node(tmp_path) as node, redis.Redis.from_url(node.env["REDIS_URL"]) as server:
        first, later = (node.context.by_type[CacheContext].keys.partition_of(key) for key in (b"a", b"b"))
        assert first is not later
        server.delete(later.fence)
        verdicts = combined(node, [("a", 1), ("b", 1)]).json["verdicts"]
        # The leader may find the missing fence first.
        assert verdicts == [ALLOWED, 4, SKIPPED, 0] or server.exists(later.fence)
        generation = server.get(first.fence)
        server.delete(first.fence)
        assert combined(node, [("a", 1), ("b", 0)], request_id="r").json["verdicts"][:2] == [ALLOWED, 3]
        assert server.get(first.fence) not in (None, generation)

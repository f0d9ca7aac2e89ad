"""The combined form of /cache/put, and when a node offers it."""

from collections.abc import Callable
from typing import Any

import pytest
import redis

from simpul_server.access.credential import Credential
from simpul_server.api.quotas.tenant_use import TenantUse
from simpul_server.cache.context import CacheContext
from simpul_server.cache.put_combined import PUTS_MAX
from simpul_server.http.endpoints.combining import BODY_BYTES_MAX
from simpul_server.store.scripts.scripts import Scripts
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import Answer, wait_until

Name = Callable[[], str]


def combined(node: LoopNode, values: dict[str, Any], headers: dict[str, str] | None = None, **fields: Any) -> Answer:
    puts = [{"key": key, "value": value} for key, value in values.items()]
    return node.post("/cache/put", {"puts": puts, **fields}, Simpul_Combine="1", **headers or {})


def is_offered(node: LoopNode, key: str, **headers: str) -> bool:
    return "combines" in node.post("/cache/put", {"key": key, "value": 0}, Simpul_Combine="1", **headers).json


def stored(node: LoopNode, *keys: str) -> list[Any]:
    return [entry["value"] for entry in node.ok("/cache/mget", keys=keys, consistency="strong")["entries"]]


def authorization(node: LoopNode, *allow: str, **options: Any) -> dict[str, str]:
    credential = Credential.make()
    node.ok("/access/create-key", name="test", digest=credential.digest.hex(), allow=allow, **options)
    return {"Authorization": f"Bearer {credential}"}


@pytest.fixture
def combining_node(loop_node: LoopNode, name: Name) -> LoopNode:
    wait_until(lambda: is_offered(loop_node, name()), "the offer")
    return loop_node


def test_request_without_the_header_sees_nothing_of_combined_puts(combining_node: LoopNode, name: Name) -> None:
    assert list(combining_node.ok("/cache/put", key=name(), value=1)) == ["ok", "version"]
    assert combining_node.post("/cache/put", {"puts": [{"key": name(), "value": 1}]}).json["code"] == "field_unknown"


def test_puts_of_several_partitions_replace_the_copies_of_the_near_cache(combining_node: LoopNode, name: Name) -> None:
    keys = [name() for _ in range(20)]
    combined(combining_node, dict.fromkeys(keys, "old"))
    combining_node.ok("/cache/mget", keys=keys)
    versions = combined(combining_node, {key: key for key in keys}).json["versions"]
    entries = combining_node.ok("/cache/mget", keys=keys)["entries"]
    assert [(entry["value"], entry["version"]) for entry in entries] == list(zip(keys, versions, strict=True))


def test_retry_gets_the_first_versions_and_keeps_a_newer_value(combining_node: LoopNode, name: Name) -> None:
    first, second, request_id = name(), name(), name()
    response = combined(combining_node, {first: 1, second: 2}, request_id=request_id).json
    combining_node.ok("/cache/put", key=first, value="newer")
    assert combined(combining_node, {first: 1, second: 2}, request_id=request_id, cancelled=[0]).json == response
    assert combined(combining_node, {first: 1, second: 3}, request_id=request_id).json["code"] == "request_id_reused"
    assert stored(combining_node, first, second) == ["newer", 2]


def test_late_first_attempt_does_not_store_a_put_that_its_retry_left_out(combining_node: LoopNode, name: Name) -> None:
    first, second, request_id = name(), name(), name()
    response = combined(combining_node, {first: 1, second: 2}, request_id=request_id, cancelled=[0]).json
    assert combined(combining_node, {first: 1, second: 2}, request_id=request_id).json == response
    assert (response["versions"][0], stored(combining_node, first, second)) == (0, [None, 2])


def test_late_attempt_is_refused_after_one_whose_puts_were_all_cancelled(combining_node: LoopNode, name: Name) -> None:
    puts, request_id = {name(): 1, name(): 2}, name()
    for cancelled in ([0, 1], []):
        response = combined(combining_node, puts, request_id=request_id, cancelled=cancelled).json
        assert response.get("code") == "request_id_reused"
    assert stored(combining_node, *puts) == [None, None]


@pytest.mark.parametrize(
    ("others", "code"),
    [
        ({"line\nbreak": 1}, "field_invalid"),
        ({f"k{number}": 1 for number in range(PUTS_MAX)}, "field_invalid"),
        ({"large": "x" * BODY_BYTES_MAX}, "body_too_large"),
    ],
    ids=["invalid key", "too many puts", "too many bytes"],
)
def test_refused_request_stores_none_of_its_puts(combining_node: LoopNode, name: Name, others: dict, code: str) -> None:
    key = name()
    assert combined(combining_node, {key: 1, **others}).json["code"] == code
    assert stored(combining_node, key) == [None]


def test_each_put_needs_the_scope_of_its_key(combining_node: LoopNode, name: Name) -> None:
    prefix = f"{name()}/"
    headers = authorization(combining_node, f"cache:write:{prefix}")
    assert combined(combining_node, {f"{prefix}a": 1, name(): 2}, headers).json["code"] == "scope_missing"
    assert stored(combining_node, f"{prefix}a") == [None]
    assert combined(combining_node, {f"{prefix}a": 1, f"{prefix}b": 2}, headers).status == 200


def test_metrics_count_each_put(combining_node: LoopNode, name: Name) -> None:
    traffic = combining_node.context.traffic

    def counts() -> tuple[int, int]:
        return traffic.responses["/cache/put"][200], sum(traffic.latency["/cache/put"].counts)

    responses, timed = counts()
    combined(combining_node, {name(): 1 for _ in range(5)})
    assert (counts(), traffic.in_flight) == ((responses + 5, timed + 5), 0)


def test_quota_counts_each_put_and_ends_the_offer(combining_node: LoopNode, name: Name, monkeypatch) -> None:
    tenant, admissions, admit = name(), [], TenantUse.admit
    combining_node.ok("/access/set-tenant", tenant=tenant, prefix=f"{tenant}/")
    headers = authorization(combining_node, f"cache:write:{tenant}/", tenant=tenant)
    assert is_offered(combining_node, f"{tenant}/a", **headers)
    combining_node.ok("/access/set-tenant", tenant=tenant, prefix=f"{tenant}/", requests_per_s=1_000)
    monkeypatch.setattr(TenantUse, "admit", lambda *args, **options: admissions.append(1) or admit(*args, **options))
    response = combined(combining_node, {f"{tenant}/{number}": 1 for number in range(5)}, headers).json
    assert (len(admissions), list(response)) == (5, ["ok", "versions"])


def test_combining_is_not_offered_without_its_script(combining_node: LoopNode, name: Name, monkeypatch) -> None:
    scripts = combining_node.context.scripts
    monkeypatch.setattr(scripts, "_usable_names", scripts._usable_names - {"cache.put_combined"})
    assert not is_offered(combining_node, name())


def test_combining_is_not_offered_on_a_redis_cluster(combining_node: LoopNode, name: Name, monkeypatch) -> None:
    monkeypatch.setattr(Scripts, "may_span_partitions", False)
    assert not is_offered(combining_node, name())


def test_names_of_combined_puts_are_added_to_the_index_of_keys(combining_node: LoopNode, name: Name) -> None:
    prefix = f"{name()}/"
    wait_until(lambda: not combining_node.ok("/cache/invalidate", prefix=prefix).get("more"), "the index")
    keys = [f"{prefix}{number}" for number in range(10)]
    combined(combining_node, dict.fromkeys(keys, 1))
    combining_node.ok("/cache/invalidate", prefix=prefix)
    assert stored(combining_node, *keys) == [None] * len(keys)


@pytest.mark.slow
@pytest.mark.parametrize("lost", ["fence", "versions"])
def test_loss_in_the_partition_of_a_later_put_is_recovered_from(tmp_path, lost: str) -> None:
    with shared_loop_node(tmp_path) as node, redis.Redis.from_url(node.env["REDIS_URL"]) as server:
        first, later = (node.context.by_type[CacheContext].keys.partition_of(key) for key in (b"a", b"b"))
        assert first is not later
        old_versions = combined(node, {"a": 1, "b": 1}).json["versions"]
        server.delete(getattr(later, lost))
        versions = combined(node, {"a": 2, "b": 2}).json["versions"]
        assert min(versions) > max(old_versions) + 1, "both are of the new generation"
        assert stored(node, "a", "b") == [2, 2]

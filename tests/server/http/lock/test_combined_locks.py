"""The combined form of /lock/acquire, and when a node offers it."""

from collections.abc import Callable
from copy import copy
from dataclasses import replace
from typing import Any

import pytest
import redis

from simpul_server.access.credential import Credential
from simpul_server.api.quotas.tenant_use import TenantUse
from simpul_server.api.remote_caller import RemoteCaller
from simpul_server.lock import acquire_combined
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.combined_scripts import SCRIPTS as COMBINED_SCRIPTS
from simpul_server.store.scripts.scripts import Scripts
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import Answer, wait_until

Name = Callable[[], str]
Fields = dict[str, Any]


def call_for(resource: str, **fields: Any) -> Fields:
    return {"resource": resource, "owner": "o", "ttl_ms": 60_000, "timeout": 0, "request_id": resource, **fields}


def acquire(node: LoopNode, *calls: Fields, **headers: str) -> Answer:
    return node.post("/lock/acquire", {"calls": calls}, Simpul_Combine="1", **headers)


def grants_of(node: LoopNode, *calls: Fields, **headers: str) -> list[Any]:
    return acquire(node, *calls, **headers).json["granted"]


def release(node: LoopNode, *grants: Fields) -> None:
    for grant in grants:
        node.ok("/lock/release", resource=grant["resource"], owner=grant["owner"], token=grant["token"])


def is_held(node: LoopNode, resource: str) -> bool:
    return node.get(f"/lock/{resource}").json["holder_count"] > 0


def key_for(node: LoopNode, client: str, *allow: str, **fields: Any) -> str:
    credential = Credential.make()
    node.ok("/access/create-key", name=client, digest=credential.digest.hex(), allow=allow, **fields)
    return f"Bearer {credential}"


def wait_for_offer(node: LoopNode, name: Name) -> None:
    wait_until(lambda: "combines" in node.post("/lock/acquire", call_for(name()), Simpul_Combine="1").json, "the offer")


@pytest.fixture
def combining_node(loop_node: LoopNode, name: Name) -> LoopNode:
    wait_for_offer(loop_node, name)
    return loop_node


def test_node_records_each_grant_and_release_for_a_restoration(combining_node: LoopNode, name: Name) -> None:
    locks = combining_node.context.locks
    grants = grants_of(combining_node, *(call_for(name()) for _ in range(20)))
    keys = [lock_keys(locks.keys, grant["resource"]) for grant in grants]
    for lock, grant in zip(keys, grants, strict=True):
        assert locks.leases.token_of(lock.lock, b"o") == grant["token"] <= locks.tokens.highest(lock.partition)
    release(combining_node, *grants)
    assert not any(locks.leases.token_of(lock.lock, b"o") for lock in keys)


def test_single_retry_gets_the_same_grant_and_a_late_copy_gets_none(combining_node: LoopNode, name: Name) -> None:
    call = call_for(name())
    (grant,) = grants_of(combining_node, call)
    assert combining_node.ok("/lock/acquire", **call | {"timeout": 3}) | {"ttl_ms": call["ttl_ms"]} == grant
    release(combining_node, grant)
    assert grants_of(combining_node, call) == [None]


@pytest.mark.parametrize(
    "options",
    [{"mode": "shared"}, {"reentrant": True}, {"limit": 2}, {"metadata": 1}, {"ttl_ms": 60_001}, {"request_id": None}],
    ids=str,
)
def test_acquire_that_is_not_plain_is_left_undone(combining_node: LoopNode, name: Name, options: Fields) -> None:
    special, plain = call_for(name(), **options), call_for(name())
    undone, grant = grants_of(combining_node, special, plain)
    assert (undone, is_held(combining_node, special["resource"]), grant["resource"]) == (None, False, plain["resource"])


def test_request_ids_are_private_to_an_api_key(combining_node: LoopNode, name: Name) -> None:
    request_id = name()
    for _ in range(2):
        key, call = key_for(combining_node, name(), "lock:use:"), call_for(name(), request_id=request_id)
        (grant,) = grants_of(combining_node, call, Authorization=key)
        assert combining_node.post("/lock/acquire", call, Authorization=key).json["token"] == grant["token"]


def test_each_call_needs_the_scope_of_its_lock(combining_node: LoopNode, name: Name) -> None:
    prefix = f"{name()}/"
    key, calls = key_for(combining_node, name(), f"lock:use:{prefix}"), (call_for(f"{prefix}a"), call_for(name()))
    assert acquire(combining_node, *calls, Authorization=key).json["code"] == "scope_missing"


def test_quota_counts_each_lock_call_and_ends_the_offer(combining_node: LoopNode, name: Name, monkeypatch) -> None:
    tenant, admissions, admit = name(), [], TenantUse.admit
    combining_node.ok("/access/set-tenant", tenant=tenant, prefix=f"{tenant}/", requests_per_s=1_000)
    key = key_for(combining_node, name(), f"lock:use:{tenant}/", tenant=tenant)
    monkeypatch.setattr(TenantUse, "admit", lambda *args, **options: admissions.append(1) or admit(*args, **options))
    response = acquire(combining_node, *(call_for(f"{tenant}/{number}") for number in range(5)), Authorization=key).json
    assert (len(admissions), list(response)) == (5, ["granted"])


def test_metrics_leave_out_the_calls_that_will_be_sent_again(combining_node: LoopNode, name: Name) -> None:
    responses = combining_node.context.traffic.responses["/lock/acquire"]
    before = responses[200]
    acquire(combining_node, call_for(name()), call_for(name()), call_for(name(), mode="shared"))
    assert responses[200] == before + 2


def test_grants_that_the_node_may_not_confirm_are_withdrawn(combining_node: LoopNode, name: Name, monkeypatch) -> None:
    monkeypatch.setattr(acquire_combined, "record_leases", lambda *_: False)
    names = name(), name()
    assert acquire(combining_node, *map(call_for, names)).json["code"] == "outcome_unknown"
    wait_until(lambda: not any(is_held(combining_node, resource) for resource in names), "the withdrawals")


def test_lost_response_withdraws_the_grants_that_no_retry_has_received(
    combining_node: LoopNode, name: Name, monkeypatch
) -> None:
    rollbacks: list[Callable[[], None]] = []
    monkeypatch.setattr(RemoteCaller, "on_response_lost", lambda _, rollback: rollbacks.append(rollback))
    retried, abandoned = name(), name()
    acquire(combining_node, call_for(retried), call_for(abandoned))
    # The first response counts as lost once the retry has its grant.
    monkeypatch.setattr(RemoteCaller, "on_response_lost", lambda *_: rollbacks.pop()())
    combining_node.ok("/lock/acquire", **call_for(retried))
    wait_until(lambda: not is_held(combining_node, abandoned), "the withdrawal")
    assert is_held(combining_node, retried)


OBSTACLES = {
    "may_span_partitions": False,
    "may_evict": lambda *_: True,
    "supports": lambda _, capability, *__: capability.script != "lock.acquire_combined",
}


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_nothing_is_combined_with_shards_eviction_or_earlier_scripts(
    combining_node, name, monkeypatch, obstacle: str
) -> None:
    monkeypatch.setattr(Scripts, obstacle, OBSTACLES[obstacle])
    assert acquire(combining_node, call_for(name())).json == {"granted": [None]}


@pytest.mark.slow
def test_combined_locks_pass_above_maxmemory_and_check_the_fence_of_each_partition(tmp_path, name: Name) -> None:
    with shared_loop_node(tmp_path) as node, redis.Redis.from_url(node.env["REDIS_URL"]) as server:
        wait_for_offer(node, name)
        server.config_set("maxmemory", 1)
        assert all(grants_of(node, call_for("x"), call_for("y")))
        server.config_set("maxmemory", 0)

        assert all(grants_of(node, call_for("{a}1"), call_for("{b}1")))
        with pytest.MonkeyPatch.context() as patches:
            # Only this request sees a missing fence. The leader would soon replace one that is deleted.
            lock = lock_keys(node.context.locks.keys, "{b}2")
            patches.setattr(lock, "partition", copy(lock.partition))
            lock.partition.fence = lock.partition.absent
            assert list(map(bool, grants_of(node, call_for("{a}2"), call_for("{b}2")))) == [True, False]


def test_node_with_edited_lock_scripts_combines_nothing_before_their_activation(combining_node, name, monkeypatch):
    shipped = bundle.shipped()
    scripts = {script.name: script for script in shipped.scripts.values() if script.name not in COMBINED_SCRIPTS}
    monkeypatch.setattr(bundle, "shipped", lambda: replace(shipped, scripts=scripts))
    assert acquire(combining_node, call_for(name())).json == {"granted": [None]}

"""The outcomes of rate limits expire sooner when they take much memory, if their client permits that."""

from collections.abc import Callable, Iterator

import pytest
import redis

from simpul_server.api.names import REQUEST_ID_MIN_TTL_MS, RequestIdentity
from simpul_server.cache.context import CacheContext
from simpul_server.cache.rate_limits import rate_outcomes
from simpul_server.store.connection.memory_limit import MemoryLimit
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import wait_until

Name = Callable[[], str]
LIMIT = {"limit": 1_000, "per_ms": 60_000}
FULL_S, SHORT_S = 500, 200
"""They are far apart, so that the time that a test takes does not matter."""
PERMISSION = {"Simpul_Request_Id_Min_Ttl_Ms": f"{SHORT_S}000"}
SINGLE = "/cache/rate-limit", {"key": "k", **LIMIT}
SEVERAL = "/cache/rate-limits", {"key": "k", "limits": [LIMIT]}
COMBINED = "/cache/rate-limit", {"calls": [{"key": "k", **LIMIT}]}


@pytest.fixture
def server(loop_node: LoopNode, monkeypatch) -> Iterator[redis.Redis]:
    """The Redis of a node for which a single outcome is too much."""
    caches = loop_node.context.by_type[CacheContext]
    monkeypatch.setattr(rate_outcomes, "PERCENT_MAX", 1e-9)
    monkeypatch.setattr(caches, "rate_outcomes", rate_outcomes.RateOutcomes())
    with redis.Redis.from_url(loop_node.env["REDIS_URL"]) as server:
        server.config_set("maxmemory", "1gb")
        wait_until(lambda: caches.scripts.memory_limit(caches.keys.partitions[0]).meter.maxmemory, "maxmemory")
        yield server


@pytest.fixture
def is_shortened(loop_node: LoopNode, server: redis.Redis, name: Name) -> Callable[..., bool]:
    def send(path: str, fields: dict, **headers: str) -> bool:
        request_id = name()
        headers |= {"Simpul_Combine": "1", "Simpul_Request_Id_Ttl_Ms": f"{FULL_S}000"}
        assert loop_node.post(path, {**fields, "request_id": request_id}, **headers).status == 200
        (key,) = server.keys(f"*:outcome:{request_id}")
        return server.ttl(key) <= SHORT_S

    return send


@pytest.mark.parametrize("call", [SINGLE, SEVERAL, COMBINED], ids=["single", "several", "combined"])
def test_outcome_is_shortened_once_earlier_ones_take_too_much_and_only_with_permission(is_shortened, call) -> None:
    assert [is_shortened(*call, **PERMISSION) for _ in range(2)] == [False, True]
    assert not is_shortened(*call)
    assert not is_shortened(*call, Simpul_Request_Id_Min_Ttl_Ms="soon")


def test_reservations_and_other_operations_keep_their_outcomes_despite_the_permission(is_shortened) -> None:
    is_shortened(*SINGLE)
    for path, fields in (SINGLE, SEVERAL):
        assert not is_shortened(path, {**fields, "reserve_within_ms": 1}, **PERMISSION)
    assert not is_shortened("/cache/increment", {"key": "k"}, **PERMISSION)


def test_lifetime_is_short_while_the_outcomes_of_a_minute_exceed_5_percent_of_maxmemory(monkeypatch) -> None:
    memory, outcomes, now = MemoryLimit(85, lambda: None), rate_outcomes.RateOutcomes(), 0.0
    monkeypatch.setattr(rate_outcomes, "steady_s", lambda: now)

    def keep_ms_after(calls_per_s: int, permitted_ms: int = 10_000, keep_ms: int = 70_000) -> int:
        nonlocal now
        for _ in range(300 * calls_per_s):
            now += 1 / calls_per_s
            outcomes.count(RequestIdentity(b"id", b"fingerprint"), memory)
        token = REQUEST_ID_MIN_TTL_MS.set(permitted_ms)
        identity = outcomes.fitted(RequestIdentity(b"id", b"fingerprint", keep_ms), memory)
        REQUEST_ID_MIN_TTL_MS.reset(token)
        return identity.keep_ms

    assert keep_ms_after(12) == 70_000, "there is no maxmemory"
    memory.meter.maxmemory = 20 * 215 * 60 * 10  # ten calls a second take 5 %
    assert [keep_ms_after(12), keep_ms_after(9)] == [10_000, 70_000]
    assert keep_ms_after(12, permitted_ms=1) == 10_000
    assert keep_ms_after(12, permitted_ms=30_000, keep_ms=20_000) == 20_000, "SIMPUL_OUTCOME_KEEP_MS is the maximum"

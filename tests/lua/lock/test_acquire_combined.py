"""lock.acquire_combined: each lock is treated as it would be alone, or left unchanged."""

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from tests.lua.lock.combined_calls import acquire_combined
from tests.lua.runner import COUNTER_BITS, GENERATION, QUARANTINE_MS, Runner, in_redis

FIRST_TOKEN = (GENERATION << COUNTER_BITS) + 1


def test_each_lock_gets_its_own_owner_lease_and_token(run: Runner) -> None:
    reply = acquire_combined(run, {"resource": "x", "ttl_ms": LEASE_MS_SHORT}, {"resource": "y", "owner": "b"})
    assert reply.fields == [FIRST_TOKEN, FIRST_TOKEN + 1]
    assert in_redis(30_000) < run.redis.pttl(run.key("hold", "x")) <= in_redis(LEASE_MS_SHORT)
    run.call("lock.release", "x", owner="a", tokens=FIRST_TOKEN)
    run.call("lock.release", "y", owner="b", tokens=FIRST_TOKEN + 1)
    assert run.kinds() == set()


def test_lock_that_is_named_twice_is_granted_once(run: Runner) -> None:
    assert acquire_combined(run, {}, {"owner": "b"}).fields == [FIRST_TOKEN, 0]


@pytest.mark.parametrize(
    "options", [{"highest_token": FIRST_TOKEN + 1}, {"grant_by_ms": 1}, {"ttl_ms": LEASE_MS_SHORT + 1}], ids=str
)
def test_token_floor_clock_bound_and_lease_are_checked_for_each_lock(run: Runner, options: dict[str, Any]) -> None:
    reply = acquire_combined(run, {"resource": "x"}, options, {"resource": "y"})
    assert reply.fields == [FIRST_TOKEN, 0, FIRST_TOKEN + 1]


def _leave_only_a_waiter(run: Runner) -> None:
    run.granted("b")
    run.waiting("c")
    run.redis.delete(run.key("hold", "res"))


def _begin_quarantine(run: Runner) -> None:
    run.redis.flushall()
    run.install(GENERATION, quarantine_ms=QUARANTINE_MS)


NOT_SIMPLY_FREE: dict[str, Callable[[Runner], object]] = {
    "held": lambda run: run.granted("b"),
    "shared": lambda run: run.granted("b", "shared"),
    "waiter": _leave_only_a_waiter,
    "events": lambda run: run.record(),
    "quarantine": _begin_quarantine,
    "lost counter": lambda run: run.redis.delete(run.key("tokens")),
}


@pytest.mark.parametrize("case", NOT_SIMPLY_FREE)
def test_lock_that_is_not_simply_free_is_left_unchanged(run: Runner, case: str) -> None:
    NOT_SIMPLY_FREE[case](run)
    before = run.snapshot()
    assert acquire_combined(run, {}).fields == [0]
    assert run.snapshot() == before

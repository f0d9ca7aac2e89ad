"""A guarded lock has no second holder, whichever of its keys Redis evicts."""

from itertools import combinations
from typing import Any

import pytest

from tests.lua.runner import Runner, detail

LEASE_MS = 600_000
KINDS = ("hold", "readers", "reader_holds")
ASKED: dict[str, dict[str, Any]] = {"exclusive": {}, "shared": {}, "semaphore": {"detail": detail(limit=2)}}


def hold(run: Runner, how: str) -> int:
    """The token of `a`. Where there is room, `b` holds the lock too."""
    mode = {"upgraded": "shared", "downgraded": "exclusive", "restored": "exclusive"}.get(how, how)
    if how == "waited":
        return int(run.wait("a", ttl_ms=LEASE_MS, guard=1).fields[0])
    token = run.granted("a", mode, ttl_ms=1_000_000 if how == "restored" else 100_000, guard=1, **ASKED[mode])
    if how == "restored":
        run.lose_everything(0)
        run.restore("a", token, ttl_ms=LEASE_MS, guard=1)
    if how in ("upgraded", "downgraded"):
        assert getattr(run, how.removesuffix("d"))("a", token).code == "ok"
    if how in ("shared", "semaphore"):
        run.granted("b", mode, ttl_ms=100_000, guard=1, **ASKED[mode])
    assert run.renew("a", token, LEASE_MS).code == "ok"
    return token


@pytest.mark.parametrize("how", [*ASKED, "upgraded", "downgraded", "waited", "restored"])
@pytest.mark.slow
def test_after_any_eviction_nothing_is_granted_until_the_last_lease_has_ended(run: Runner, how: str) -> None:
    for evicted in (kinds for size in (1, 2, 3) for kinds in combinations(KINDS, size)):
        run.lose_everything(0)
        token = hold(run, how)
        if not run.redis.delete(*(run.key(kind, "res") for kind in evicted)):
            continue
        for passed_ms in (0, LEASE_MS - 60_000):
            run.pass_time(passed_ms)
            assert run.upgrade("a", token).code == run.release("b").code == "lock_not_held", evicted
            assert run.acquire("a", detail=detail(reentrant=True), guard=1).code == "lock_quarantine", evicted
            for mode, asked in ASKED.items():
                assert run.acquire("c", mode, guard=1, **asked).code == "lock_quarantine", evicted
                assert run.wait("c", mode, guard=1, **asked).code == "lock_held", evicted
                run.hand_over()
                assert run.withdraw("c") == 1, evicted
        run.pass_time(80_000)
        assert run.acquire("c", guard=1).code == "ok", evicted


def test_each_lock_of_a_request_is_guarded(run: Runner) -> None:
    run.granted_all("a", "xy", guard=1)
    run.redis.delete(run.key("hold", "y"))
    assert run.acquire_all("b", "zy", guard=1).code == "lock_quarantine"


def test_an_evicted_lock_stays_blocked_until_a_restored_hold_expires(run: Runner) -> None:
    token = run.granted("a", ttl_ms=100_000, guard=1)
    run.redis.delete(run.key("hold", "res"))
    run.restore("a", token, ttl_ms=LEASE_MS, guard=1)
    run.pass_time(LEASE_MS - 60_000)
    assert run.acquire("b", guard=1).code == "lock_quarantine"


@pytest.mark.parametrize("mode", ASKED)
def test_a_release_removes_the_guard(run: Runner, mode: str) -> None:
    hold(run, mode)
    run.release("a")
    run.release("b")
    assert run.kinds() == set()


def test_guards_of_leases_that_ended_do_not_pile_up(run: Runner) -> None:
    for number in range(6):
        run.granted("a", resource=f"old{number}", guard=1)
    run.pass_lease(30_000)
    for number in range(3):
        run.granted("a", resource=f"new{number}", guard=1)
    assert run.redis.zcard(run.key("ended_holds")) == 3


def test_a_hash_that_the_scripts_of_release_0_1_0_left_does_no_harm(run: Runner) -> None:
    run.redis.hset(run.key("ended_holds"), "7", "a")
    run.redis.pexpire(run.key("ended_holds"), 1_000_000)
    run.granted("a", "shared")
    assert (run.holders().keys(), run.release("a").code) == ({"a"}, "ok")
    run.granted("a", guard=1)
    assert run.redis.pttl(run.key("ended_holds")) == -1
    run.redis.delete(run.key("hold", "res"))
    assert run.acquire("b", guard=1).code == "lock_quarantine"

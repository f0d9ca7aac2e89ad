"""The keys of a wait queue have a TTL, so a Redis with a volatile-* policy can evict each of them alone."""

import pytest

from tests.lua.runner import Runner, detail

OPTIONS = {"exclusive": {}, "shared": {}, "semaphore": {"detail": detail(limit=2)}}

pytestmark = pytest.mark.parametrize("evicted", ["waiters", "waiter_info"])


def test_inspect_and_blockers_omit_the_waiters_of_an_evicted_queue(run: Runner, evicted: str) -> None:
    token = run.granted("holder", guard=1)
    run.waiting("lost", guard=1)
    assert run.redis.delete(run.key(evicted, "res"))
    assert (run.holders(), run.line()) == ({"holder": token}, [])
    assert run.blockers().waiters == []


@pytest.mark.parametrize("mode", OPTIONS)
def test_waiter_rejoins_an_evicted_queue_and_gets_the_lock(run: Runner, evicted: str, mode: str) -> None:
    run.granted("holder", guard=1)
    run.waiting("waiter", mode, guard=1, **OPTIONS[mode])
    assert run.redis.delete(run.key(evicted, "res"))
    assert run.waiting("waiter", mode, guard=1, **OPTIONS[mode]) == 1
    run.release("holder")
    assert list(run.holders()) == ["waiter"]
    assert not run.kinds() & {"waiters", "waiter_info"}


def test_upgrade_waits_ahead_of_an_evicted_waiter(run: Runner, evicted: str) -> None:
    token = run.granted("a", "shared", guard=1)
    run.granted("b", "shared", guard=1)
    run.waiting("lost", guard=1)
    assert run.redis.delete(run.key(evicted, "res"))
    assert run.upgrade("a", token, wait_ms=60_000).code == "lock_held"
    assert run.line() == ["a"]


def test_waiting_upgrade_rejoins_an_evicted_queue(run: Runner, evicted: str) -> None:
    token = run.granted("a", "shared", guard=1)
    run.granted("b", "shared", guard=1)
    run.upgrade("a", token, wait_ms=60_000)
    assert run.redis.delete(run.key(evicted, "res"))
    assert run.upgrade("a", token, wait_ms=60_000).code == "lock_held"
    assert run.line() == ["a"]


@pytest.mark.parametrize("has_turn", [False, True])
def test_evicted_waiter_cannot_change_the_limit_of_a_held_semaphore(run: Runner, evicted: str, has_turn: bool) -> None:
    run.claims_at_once = False
    run.granted("first", guard=1)
    run.waiting("lost", "semaphore", guard=1, detail=detail(limit=5))
    if has_turn:
        run.release("first")
    assert run.redis.delete(run.key(evicted, "res"))
    if has_turn:
        run.hand_over()
    else:
        run.release("first")
    run.granted("second", "semaphore", guard=1, detail=detail(limit=2))
    reply = run.wait("lost", "semaphore", guard=1, detail=detail(limit=5))
    assert (reply, run.blockers().limit) == (("limit_mismatch", [2]), 2)

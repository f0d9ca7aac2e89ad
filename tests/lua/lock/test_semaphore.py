"""Semaphores: a fixed number of permits, shared by holders that each have their own lease."""

from typing import Any

import pytest

from tests.lua.runner import (
    GENERATION,
    WAKE_CHANNEL,
    Reply,
    Runner,
    detail,
    in_redis,
    now_ms,
    published_on,
)

OTHERS = ("exclusive", "shared")
DEAD = "dead"


def take(run: Runner, owner: str, permits: int = 1, limit: int = 3, **args: Any) -> Reply:
    return run.acquire(owner, "semaphore", detail=detail(limit=limit, permits=permits), **args)


def taken(run: Runner, owner: str, permits: int = 1, limit: int = 3, **args: Any) -> int:
    reply = take(run, owner, permits, limit, **args)
    assert reply.code == "ok", reply
    return int(reply.fields[0])


def enqueue(run: Runner, owner: str, permits: int = 1, limit: int = 3, **args: Any) -> int:
    return run.waiting(owner, "semaphore", detail=detail(limit=limit, permits=permits), **args)


def stored(run: Runner) -> bytes:
    return bytes(run.redis.get(run.key("hold", "res")))


def test_a_holders_permits_are_acquired_and_released_together(run: Runner) -> None:
    taken(run, "a", 2, limit=5)
    taken(run, "b", 3, limit=5)
    assert take(run, "c", 1, limit=5).code == "lock_held"
    run.release("a")
    assert take(run, "c", 3, limit=5).code == "lock_held"
    taken(run, "c", 2, limit=5)


def test_the_refusal_shows_permits_and_limit(run: Runner) -> None:
    token = taken(run, "a", 2, ttl_ms=60_000)
    other = taken(run, "b", 1, ttl_ms=90_000)
    code, (number, mode, limit, count, waiting, *holders) = run.acquire_all(
        "c", ["res"], "semaphore", detail=detail(limit=3)
    )
    assert (code, number, mode, limit, count, waiting) == ("lock_held", 1, b"semaphore", 3, 2, 0)
    assert holders[:2] + holders[3:] == [
        b"a",
        str(token).encode(),
        b"0 2 0 ",
        b"b",
        str(other).encode(),
        holders[6],
        b"0 1 0 ",
    ]
    assert run.held("a").permits == 2
    assert run.held("a").limit == 3


def test_the_limit_is_fixed_while_anybody_holds(run: Runner) -> None:
    taken(run, "a")
    before = run.snapshot()
    for limit in (2, 4):
        assert take(run, "b", limit=limit) == ("limit_mismatch", [3])
        assert run.wait("b", "semaphore", detail=detail(limit=limit)) == ("limit_mismatch", [3])
    assert run.snapshot() == before
    run.release("a")
    taken(run, "b", limit=2)


def test_the_limit_is_fixed_while_anybody_waits(run: Runner) -> None:
    run.granted("x")
    enqueue(run, "a", limit=3)
    enqueue(run, "b", limit=3)
    assert run.wait("c", "semaphore", detail=detail(limit=4)) == ("limit_mismatch", [3])
    run.withdraw("a")
    assert run.wait("c", "semaphore", detail=detail(limit=4)) == ("limit_mismatch", [3])
    run.withdraw("b")
    assert enqueue(run, "c", limit=4) == 1
    run.release("x")
    assert run.held("c").limit == 4


@pytest.mark.parametrize("linger", [False, True])
def test_expired_permits_are_freed_exactly_once(run: Runner, linger: bool) -> None:
    taken(run, "short", 2, ttl_ms=1_000)
    taken(run, "long", 1, ttl_ms=60_000)
    run.pass_lease(1_000, linger=linger)
    taken(run, "a", 1)
    taken(run, "short", 1)
    assert take(run, "b").code == "lock_held"
    assert stored(run).startswith(b"p3 3 ")
    for owner in ("long", "a", "short"):
        run.release(owner)
    assert run.kinds() == set()


def test_the_key_lives_as_long_as_the_last_lease(run: Runner) -> None:
    taken(run, "a", ttl_ms=60_000)
    taken(run, "b", ttl_ms=1_000)
    run.release("b")
    for kind in ("hold", "readers", "reader_holds"):
        assert 60_000 < run.redis.pttl(run.key(kind, "res")) <= in_redis(60_000)
    run.pass_lease(60_000)
    assert run.kinds() == set()


def test_a_holder_cannot_acquire_a_second_hold(run: Runner) -> None:
    taken(run, "a")
    assert take(run, "a").code == "lock_held"


def test_ended_holds_are_cleared_a_thousand_at_a_time(run: Runner) -> None:
    taken(run, "live", 1, limit=5_000, ttl_ms=60_000)
    _add_holders(run, 2_500, ends_in_ms=-1_000, limit=5_000)
    assert stored(run).startswith(b"p2501 5000 ")
    assert take(run, "a", 4_900, limit=5_000).code == "lock_held"
    assert run.redis.zcard(run.key("readers", "res")) == 1_501
    assert take(run, "a", 4_900, limit=5_000).code == "lock_held"
    taken(run, "a", 4_900, limit=5_000)
    assert stored(run).startswith(b"p4901 5000 ")
    assert take(run, "b", 100, limit=5_000).code == "lock_held"
    taken(run, "b", 99, limit=5_000)


def test_the_largest_semaphore_is_full_when_all_its_permits_are_taken(run: Runner) -> None:
    taken(run, "a", 1, limit=10_000, ttl_ms=60_000)
    _add_holders(run, 9_999, ends_in_ms=50_000, limit=10_000)
    assert take(run, "b", limit=10_000).code == "lock_held"
    enqueue(run, "b", limit=10_000)
    assert run.hand_over().fields[0] <= 50_000, "any holder's expiry may free a permit"
    run.release("a")
    assert run.line() == []


def test_a_refusal_lists_holders_earliest_expiry_first(run: Runner) -> None:
    for owner, ttl_ms in (("a", 20_000), ("b", 10_000), ("c", 30_000)):
        taken(run, owner, ttl_ms=ttl_ms)
    refused = take(run, "d")
    assert [name.decode() for name in refused.fields[2:-1:3]] == ["b", "a", "c"]
    _add_holders(run, 147, ends_in_ms=40_000, limit=150)
    assert take(run, "d", limit=150).fields[2] == b"b"


# -- waiting


def test_a_waiter_for_many_permits_is_not_overtaken_by_smaller_requests(run: Runner) -> None:
    taken(run, "a", 1)
    taken(run, "b", 1)
    enqueue(run, "big", 3)
    enqueue(run, "small", 1)
    assert take(run, "late", 1).code == "lock_held"
    run.release("a")
    assert set(run.holders()) == {"b"}
    run.release("b")
    assert set(run.holders()) == {"big"}
    assert run.line() == ["small"]


def test_an_expired_lease_hands_its_permits_over_while_other_holds_continue(run: Runner) -> None:
    taken(run, "short", 2, ttl_ms=1_000)
    taken(run, "long", 1, ttl_ms=60_000)
    enqueue(run, "w", 2)
    left_ms, waiters = run.hand_over().fields
    assert waiters == 1
    assert 0 < left_ms <= in_redis(1_000), "the first expiry may free enough permits"
    run.pass_lease(1_000)
    run.hand_over()
    assert set(run.holders()) == {"w", "long"}


def test_a_waiter_that_already_holds_a_permit_waits_for_its_own_hold_to_end(run: Runner) -> None:
    taken(run, "a", ttl_ms=5_000)
    taken(run, "b", ttl_ms=1_000)
    enqueue(run, "a")
    assert in_redis(1_000) < run.hand_over().fields[0] <= in_redis(5_000)
    run.pass_lease(5_000)
    run.hand_over()
    assert set(run.holders()) == {"a"}


def test_permits_are_reserved_for_notified_waiters_and_freed_if_unclaimed(run: Runner) -> None:
    taken(run, "a", 3)
    enqueue(run, "b", 2)
    enqueue(run, "c", 1)
    enqueue(run, "d", 1)
    run.claims_at_once = False
    run.release("a")
    assert run.wait("c", "semaphore", detail=detail(limit=3, permits=1)).code == "ok"
    assert run.waiting("d", "semaphore", detail=detail(limit=3, permits=1)) == 2, "the rest is b's"
    run.pass_time(2_001)
    run.hand_over()
    run.claim_locks()
    assert set(run.holders()) == {"c", "d"}
    assert stored(run).startswith(b"p2 3 ")


def test_a_notified_waiter_that_withdraws_frees_its_permits_at_once(run: Runner) -> None:
    run.granted("x")
    enqueue(run, "a", 2)
    enqueue(run, "b", 2)
    run.claims_at_once = False
    run.release("x")
    run.withdraw("a")
    run.claim_locks()
    assert set(run.holders()) == {"b"}
    assert stored(run).startswith(b"p2 3 ")


def test_dead_waiters_are_skipped_and_no_longer_fix_the_limit(run: Runner) -> None:
    run.granted("x", ttl_ms=60_000)
    enqueue(run, "d", limit=7, session=DEAD, session_ms=1)
    run.pass_time(2)
    run.release("x")
    assert run.kinds() == set()
    taken(run, "a", limit=3)


def test_nodes_are_notified_when_a_new_lease_expires_sooner_than_announced(run: Runner) -> None:
    taken(run, "a", 3, ttl_ms=60_000)
    enqueue(run, "b", ttl_ms=3_000)
    enqueue(run, "c", 3)
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("a")
    assert messages == [run.key("hold", "res")]


def test_releases_among_many_wake_no_other_node(run: Runner) -> None:
    for owner in ("a", "b", "c"):
        taken(run, owner)
    for number in range(6):
        enqueue(run, f"w{number}")
    with published_on(run, WAKE_CHANNEL) as messages:
        for _ in range(6):
            run.release(next(iter(run.holders())))
    assert messages == []


# -- after a loss of data


def test_permits_are_restored(run: Runner) -> None:
    tokens = {owner: taken(run, owner, permits) for owner, permits in (("a", 1), ("b", 2))}
    run.lose_everything()
    assert take(run, "c").code == "lock_quarantine"
    for owner, permits in (("a", 1), ("b", 2)):
        for _ in range(2):
            assert run.restore(owner, tokens[owner], "semaphore", permits=permits, limit=3).code == "ok"
    assert run.holders() == tokens
    assert stored(run).startswith(b"p3 3 ")


def test_restore_keeps_the_limit_of_the_hold_with_the_higher_token(run: Runner) -> None:
    old = (GENERATION << 36) + 5
    run.lose_everything()
    run.restore("a", old, "semaphore", permits=1, limit=3)
    run.restore("b", old + 1, "semaphore", permits=1, limit=3)
    run.restore("c", old - 1, "semaphore", permits=1, limit=4)
    assert run.holders() == {"a": old, "b": old + 1}
    assert run.restore("c", old + 2, "semaphore", permits=2, limit=4).code == "ok"
    assert run.holders() == {"c": old + 2}
    assert stored(run).startswith(b"p2 4 ")


@pytest.mark.parametrize("other", OTHERS)
def test_a_semaphore_and_another_mode_exclude_each_other_after_a_loss(run: Runner, other: str) -> None:
    old = (GENERATION << 36) + 5
    run.lose_everything()
    run.restore("a", old, "semaphore", permits=1, limit=3)
    run.restore("b", old - 1, other)
    assert run.holders() == {"a": old}
    assert run.restore("b", old + 1, other).code == "ok"
    assert run.holders() == {"b": old + 1}
    run.restore("a", old, "semaphore", permits=1, limit=3)
    assert run.holders() == {"b": old + 1}
    assert run.restore("a", old + 2, "semaphore", permits=1, limit=3).code == "ok"
    assert run.holders() == {"a": old + 2}


def test_an_owners_own_earlier_hold_makes_room_for_its_later_one(run: Runner) -> None:
    old = (GENERATION << 36) + 5
    run.lose_everything()
    run.restore("a", old, "semaphore", permits=1, limit=3)
    run.restore("b", old + 1, "semaphore", permits=1, limit=3)
    assert run.restore("a", old + 2, "semaphore", permits=2, limit=3).code == "ok"
    assert stored(run).startswith(b"p3 3 ")


def _add_holders(run: Runner, number: int, *, ends_in_ms: int, limit: int) -> None:
    """Add holds of one permit each in bulk, in the format that the script stores."""
    owners = [f"many{at}" for at in range(number)]
    run.redis.zadd(run.key("readers", "res"), dict.fromkeys(owners, now_ms(run) + ends_in_ms))
    run.redis.hset(run.key("reader_holds", "res"), mapping=dict.fromkeys(owners, "1 1000 0 1 1 0 "))
    before = int(stored(run).split()[0][1:])
    run.redis.set(run.key("hold", "res"), f"p{before + number} {limit} 0 ", keepttl=True)

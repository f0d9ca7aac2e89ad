"""Handover by lock.release, lock.withdraw or lock.hand_over: which waiters get the lock, and who is notified."""

import pytest

from tests.lua.runner import WAKE_CHANNEL, Runner, in_redis, now_ms, published_on

MODES = ("exclusive", "shared")
DEAD = "dead"


def test_a_reader_waits_for_the_end_of_its_own_hold_and_those_behind_it_too(run: Runner) -> None:
    run.granted("a", "shared", ttl_ms=5_000)
    run.granted("b", "shared", ttl_ms=60_000)
    run.waiting("a", "shared")
    left_ms, waiters = run.hand_over().fields
    assert waiters == 1
    assert 0 < left_ms <= in_redis(5_000), "its own hold blocks it, not the other reader's"
    run.pass_lease(5_000)
    run.hand_over()
    assert set(run.holders()) == {"a", "b"}


@pytest.mark.parametrize("mode", MODES)
def test_hand_over_passes_an_expired_lease_to_the_next_waiter(run: Runner, mode: str) -> None:
    run.granted("a", mode, ttl_ms=5_000)
    run.waiting("b")
    left_ms, waiters = run.hand_over().fields
    assert waiters == 1
    assert 0 < left_ms <= in_redis(5_000)
    run.pass_lease(5_000)
    code, (left_ms, waiters) = run.hand_over()
    assert (code, waiters) == ("ok", 1)
    assert 0 < left_ms <= 2_000, "the time that the waiter has to claim the lock"
    assert set(run.holders()) == {"b"}


@pytest.mark.parametrize("mode", MODES)
def test_an_unclaimed_handover_passes_to_the_next_waiter(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode)
    run.waiting("c")
    run.claims_at_once = False
    run.release("a")
    assert (run.holders(), run.line()) == ({}, ["b", "c"]), "the waiter is notified, not yet granted"
    assert run.acquire("late").code == "lock_held", "nobody overtakes it"
    run.pass_time(1_500)
    run.hand_over()
    assert run.line() == ["b", "c"]
    run.pass_time(501)
    run.hand_over()
    run.claim_locks()
    assert set(run.holders()) == {"c"}
    assert run.waiting("b", mode) == 1, "a late waiter joins the queue again"


@pytest.mark.parametrize("first", ["r1", "r2", "r3"])
def test_notified_readers_can_claim_the_lock_in_any_order(run: Runner, first: str) -> None:
    run.granted("a")
    for owner in ("r1", "r2", "r3"):
        run.waiting(owner, "shared")
    run.waiting("w")
    run.claims_at_once = False
    run.release("a")
    assert run.wait(first, "shared").code == "ok"
    assert run.waiting("late", "shared") == 4, "no other reader goes with them"
    run.claim_locks()
    assert (set(run.holders()), run.line()) == ({"r1", "r2", "r3"}, ["w", "late"])


@pytest.mark.parametrize("mode", MODES)
def test_dead_waiters_are_skipped_during_the_handover(run: Runner, mode: str) -> None:
    run.granted("a")
    for number in range(50):
        run.waiting(f"d{number}", MODES[number % 2], session=DEAD)
    run.pass_time(9_000)
    run.waiting("b", mode)
    run.waiting("d50", session=DEAD, session_ms=1)
    run.pass_time(2)
    run.renew_session()
    assert run.release("a").code == "ok"
    assert set(run.holders()) == {"b"}


def test_a_thousand_dead_waiters_are_removed_in_one_call_and_the_rest_in_the_next(run: Runner) -> None:
    run.granted("a", ttl_ms=60_000)
    for number in range(1_001):
        run.waiting(f"d{number}", session=DEAD, session_ms=1)
    run.pass_time(2)
    run.waiting("b")
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("a")
    assert messages == [run.key("hold", "res")], "nodes are woken to continue"
    assert run.line() == ["d1000", "b"]
    run.hand_over()
    assert set(run.holders()) == {"b"}


def test_a_queue_of_only_dead_waiters_is_removed_by_one_hand_over(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    run.waiting("d", session=DEAD, session_ms=500)
    run.pass_lease(1_000)
    assert run.acquire("b").code == "lock_held"
    assert run.hand_over() == ("ok", [0, 0])
    assert run.kinds() == set()
    assert run.acquire("b").code == "ok"


def test_a_hundred_readers_are_notified_by_one_call_and_the_rest_by_the_next(run: Runner) -> None:
    run.granted("a")
    for number in range(130):
        run.waiting(f"r{number}", "shared")
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("a")
    assert messages == [run.key("hold", "res")], "nodes are woken to continue"
    assert len(run.line()) == 30
    run.hand_over()
    assert run.line() == []


def test_the_10001st_reader_is_not_let_in(run: Runner) -> None:
    run.granted("a", "shared", ttl_ms=60_000)
    run.granted("last", "shared", ttl_ms=60_000)
    run.waiting("w")
    owners = [f"many{at}" for at in range(9_998)]
    run.redis.zadd(run.key("readers", "res"), dict.fromkeys(owners, now_ms(run) + 60_000))
    run.redis.hset(run.key("reader_holds", "res"), mapping=dict.fromkeys(owners, "1 1000"))
    run.waiting("r", "shared")
    run.withdraw("w")
    assert run.line() == ["r"]
    run.release("last")
    assert run.line() == []


def test_a_release_without_the_counter_ends_the_hold_and_grants_nothing(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    run.redis.delete(run.key("tokens"))
    assert run.release("a").code == "ok"
    assert run.holders() == {}
    assert run.line() == ["b"]


def test_the_largest_token_is_handed_over_exactly(run: Runner) -> None:
    largest = 2**53 - 1
    run.granted("a")
    run.waiting("b", request_id="r1")
    run.redis.set(run.key("tokens"), largest)
    run.release("a")
    assert run.holders() == {"b": largest}
    assert run.wait("b", request_id="r1").fields[0] == largest


# -- nodes check a lock when its hold expires, and are notified if it expires sooner


def test_hand_over_notifies_nodes_of_an_earlier_expiry_than_announced_in_quarantine(run: Runner) -> None:
    token = run.granted("a")
    run.lose_everything(60_000)
    run.waiting("b")
    run.restore("a", token, ttl_ms=5_000)
    run.shorten_quarantine(0)
    with published_on(run, WAKE_CHANNEL) as messages:
        run.hand_over()
        run.hand_over()
    assert messages == [run.key("hold", "res")], "once"


def test_nodes_are_notified_when_a_short_lease_follows_a_long_one(run: Runner) -> None:
    run.granted("a", ttl_ms=60_000)
    run.waiting("b", ttl_ms=3_000)
    run.waiting("c")
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("a")
    assert messages == [run.key("hold", "res")]


def test_handovers_between_equal_leases_do_not_notify_other_nodes(run: Runner) -> None:
    run.granted("a")
    for owner in ("b", "c", "d"):
        run.waiting(owner)
    with published_on(run, WAKE_CHANNEL) as messages:
        run.release("a")
        for owner in ("b", "c", "d"):
            run.release(owner)
    assert messages == []

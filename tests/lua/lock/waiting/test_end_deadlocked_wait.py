"""lock.end_deadlocked_wait: ends a wait only if it is still part of the deadlock."""

import pytest

from tests.lua.runner import HANDED, SESSION, SESSION_MS, Runner, detail, published_on, waiter_of

NOTHING = -1


def test_the_waiters_node_receives_the_reason_and_the_queue_advances(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    run.waiting("c")
    with published_on(run, HANDED) as messages:
        waited_ms = run.end_deadlocked_wait("b", "a", token)
    assert messages == [f"{waiter_of('b')} because".encode()]
    assert 0 <= waited_ms < 15_000
    assert (run.line(), run.holders()) == (["c"], {"a": token})


@pytest.mark.parametrize("behind", ["shared", "exclusive"])
def test_a_waiter_blocked_only_by_the_ended_wait_gets_the_lock_at_once(run: Runner, behind: str) -> None:
    token = run.granted("a", "shared")
    run.waiting("w")
    run.waiting("b", behind)
    run.end_deadlocked_wait("w", "a", token)
    assert set(run.holders()) == ({"a", "b"} if behind == "shared" else {"a"})


def test_a_wait_that_was_granted_meanwhile_is_not_ended(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    place = run.place("b")
    run.release("a")
    before = run.snapshot()
    with published_on(run, HANDED) as messages:
        assert run.end_deadlocked_wait("b", "a", token, place=place) == NOTHING
    assert messages == []
    assert run.snapshot() == before
    assert set(run.holders()) == {"b"}


def test_a_wait_whose_blocker_has_another_token_by_now_is_not_ended(run: Runner) -> None:
    token = run.granted("a")
    for owner in ("b", "c"):
        run.waiting(owner)
    run.release("a")
    run.waiting("a")
    run.release("b")
    assert run.end_deadlocked_wait("a", "c", token) == NOTHING, "c holds it, with a later token"
    assert run.line() == ["a"]


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_a_blocker_whose_lease_ended_blocks_nobody(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=1_000)
    if mode == "shared":
        run.granted("other", mode)
    run.waiting("b")
    run.pass_lease(1_000)
    assert run.end_deadlocked_wait("b", "a", token) == NOTHING


def test_a_wait_that_was_withdrawn_and_requeued_is_not_ended(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    place = run.place("b")
    run.withdraw("b")
    run.waiting("b")
    assert run.place("b") > place
    assert run.end_deadlocked_wait("b", "a", token, place=place) == NOTHING
    assert run.line() == ["b"]


def test_a_wait_blocked_by_an_earlier_waiter_can_be_ended(run: Runner) -> None:
    run.granted("a", "shared")
    run.waiting("w")
    run.waiting("b", "shared")
    assert run.end_deadlocked_wait("b", "w") >= 0
    assert run.line() == ["w"]


def test_a_wait_is_not_ended_after_the_blocking_waiter_has_left(run: Runner) -> None:
    run.granted("a")
    for owner in ("w", "b"):
        run.waiting(owner)
    run.withdraw("w")
    assert run.end_deadlocked_wait("b", "w") == NOTHING
    assert run.end_deadlocked_wait("b", "b") == NOTHING, "a waiter cannot block itself"
    assert run.line() == ["b"]


@pytest.mark.parametrize("who", ["blocker", "waiter"])
def test_waiters_of_dead_sessions_neither_block_nor_are_ended(run: Runner, who: str) -> None:
    run.granted("a", ttl_ms=60_000)
    run.waiting("w", session="dead" if who == "blocker" else SESSION)
    run.waiting("b", session="dead" if who == "waiter" else SESSION)
    place = run.place("b")
    run.pass_time(SESSION_MS - 1_000)
    run.renew_session()
    run.pass_time(1_000)
    assert run.end_deadlocked_wait("b", "w", place=place) == NOTHING
    assert run.line() == ["w", "b"]


def test_session_renewal_reports_an_ended_wait_whose_notification_was_lost(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    run.end_deadlocked_wait("b", "a", token)
    named = [waiter_of("b").encode(), b"because"]
    for _ in range(2):
        assert run.renew_session().fields == [0, b"0", *named]
    run.withdraw("b")
    assert run.renew_session().fields == [0, b"0"]
    assert run.holders() == {"a": token}


def test_an_unacknowledged_deadlock_notice_expires(run: Runner) -> None:
    token = run.granted("a", ttl_ms=1_000)
    run.waiting("b")
    run.end_deadlocked_wait("b", "a", token)
    run.pass_time(2_001 + SESSION_MS)
    run.renew_session()
    assert run.kinds() == {"sessions"}


@pytest.mark.parametrize("request_id", ["", "r1"])
def test_a_retry_of_an_ended_wait_begins_anew(run: Runner, request_id: str) -> None:
    token = run.granted("a")
    run.waiting("b", request_id=request_id)
    run.end_deadlocked_wait("b", "a", token)
    assert run.waiting("b", request_id=request_id) == 1
    assert run.renew_session().fields == [0, b"0"]


@pytest.mark.parametrize("is_held", [True, False])
def test_the_deadlock_event_names_the_blocker(run: Runner, is_held: bool) -> None:
    run.record()
    token = run.granted("a", "shared")
    run.waiting("w")
    run.waiting("b", "shared")
    if is_held:
        run.end_deadlocked_wait("w", "a", token)
    else:
        run.end_deadlocked_wait("b", "w")
    (deadlock,) = [entry for entry in run.events() if entry.event == "deadlock"]
    assert (deadlock.lock, deadlock.owner, deadlock.token, deadlock.mode) == (
        "res",
        "w" if is_held else "b",
        0,
        "exclusive" if is_held else "shared",
    )
    assert deadlock.more == {"because_of": "a" if is_held else "w"}


def test_a_retry_ends_nothing_else(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    place = run.place("b")
    run.end_deadlocked_wait("b", "a", token)
    before = run.snapshot()
    assert run.end_deadlocked_wait("b", "a", token, place=place) == NOTHING
    assert run.snapshot() == before


def test_ending_the_last_semaphore_wait_clears_the_limit(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b", "semaphore", detail=detail(limit=3))
    run.waiting("c")
    run.end_deadlocked_wait("b", "a", token)
    assert run.blockers().limit == 0


def test_a_wait_blocked_by_a_semaphore_holder_can_be_ended(run: Runner) -> None:
    token = run.granted("a", "semaphore", detail=detail(limit=2, permits=2))
    run.waiting("b", "semaphore", detail=detail(limit=2))
    run.waiting("c", "semaphore", detail=detail(limit=2))
    assert run.end_deadlocked_wait("b", "a", token) >= 0
    assert run.line() == ["c"]


def test_in_a_quarantine_a_wait_is_ended_and_nothing_granted(run: Runner) -> None:
    run.lose_everything()
    run.waiting("w", "exclusive")
    run.waiting("b", "shared")
    run.end_deadlocked_wait("b", "w")
    assert (run.line(), run.holders()) == (["w"], {})


def test_ending_the_last_wait_removes_the_wait_queue(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    run.end_deadlocked_wait("b", "a", token)
    assert run.kinds() == {"lock", "sessions", "granted"}

"""Multi-lock requests together with holds and waits of other kinds."""

import pytest

from tests.lua.runner import Ending, Runner, detail, tokens_of


def test_a_held_semaphore_blocks_a_multi_lock_acquire(run: Runner) -> None:
    run.granted("s", "semaphore", resource="y", detail=detail(limit=3, permits=1))
    for mode in ("exclusive", "shared"):
        code, fields = run.acquire_all("a", "xy", mode)
        assert (code, fields[:3]) == ("lock_held", [2, b"semaphore", 3])
    assert run.holders("x") == {}


def test_multi_lock_and_semaphore_waiters_share_one_queue(run: Runner) -> None:
    run.granted("s", "semaphore", resource="y", detail=detail(limit=2, permits=2))
    run.wait_all("m", "xy")
    assert run.waiting("t", "semaphore", resource="y", detail=detail(limit=2, permits=1)) == 2
    run.release("s", resource="y")
    assert list(run.holders("y")) == ["m"]
    run.release_all("m", "xy")
    assert list(run.holders("y")) == ["t"]


def test_multi_lock_release_with_all_ends_reentrant_holds_whatever_their_count(run: Runner) -> None:
    for _ in range(3):
        run.acquire("a", resource="x", detail=detail(reentrant=True))
    run.granted("a", resource="y")
    assert run.release_all("a", "xy", all=1) == (False, [Ending("ok", 0), Ending("ok")])
    assert run.kinds() == set()


def test_multi_lock_renewal_returns_and_keeps_the_details_of_each_hold(run: Runner) -> None:
    first = run.granted("a", resource="x", detail=detail(reentrant=True))
    second = run.granted("a", "semaphore", resource="y", detail=detail(limit=5, permits=2))
    reply = run.renew_all("a", "xy", first, second, ttl_ms=90_000)
    assert reply == ("ok", [first, 90_000, b"exclusive 1 0 0 0 0,0,", second, 90_000, b"semaphore 0 2 5 0 0,0,"])
    assert run.acquire("b", "semaphore", resource="y", detail=detail(limit=5, permits=4)).code == "lock_held"


def test_multi_lock_renewal_fails_when_one_lock_reaches_max_hold(run: Runner) -> None:
    token = run.granted("a", resource="x", ttl_ms=60_000, detail=detail(max_hold_ms=60_000))
    other = run.granted("a", resource="y", ttl_ms=90_000)
    assert run.renew_all("a", "xy", token, other, ttl_ms=90_000).fields[1] <= 60_000, "capped at max hold"
    run.pass_time(59_970, linger=True)
    before = run.snapshot()
    code, (left_ms, *codes) = run.renew_all("a", "xy", token, other, ttl_ms=90_000)
    assert (code, left_ms < 50, codes) == ("lock_hold_exceeded", True, [b"lock_hold_exceeded", b"ok"])
    assert run.snapshot() == before
    run.release("a", resource="y")
    assert run.renew_all("a", "xy", token, other).fields == [b"lock_hold_exceeded", b"lock_lost"]


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_multi_lock_requests_record_an_event_for_each_lock(run: Runner, mode: str) -> None:
    run.record()
    tokens = run.granted_all("a", "xy", mode)
    run.renew_all("a", "xy", *tokens)
    run.renew_all("a", "xy", *tokens, ttl_ms=90_000)
    run.release_all("a", "xy")
    again = tokens_of(run.wait_all("b", "xy", mode), "xy")
    run.withdraw_all("b", "xy")
    recorded = [(entry.event, entry.lock, entry.owner, entry.token) for entry in run.events()[1:]]
    assert recorded == [
        (event, lock, owner, token)
        for event, owner, of in (
            ("granted", "a", tokens),
            ("renewed", "a", tokens),
            ("released", "a", tokens),
            ("granted", "b", again),
            ("released", "b", again),
        )
        for lock, token in zip("xy", of, strict=True)
    ]

"""Several locks in one request beside holds and waits of other kinds."""

import pytest

from tests.lua.runner import Ending, Runner, detail, tokens_of


def test_a_semaphore_that_is_held_keeps_several_out(run: Runner) -> None:
    run.granted("s", "semaphore", resource="y", detail=detail(limit=3, permits=1))
    for mode in ("exclusive", "shared"):
        code, fields = run.acquire_all("a", "xy", mode)
        assert (code, fields[:3]) == ("lock_held", [2, b"semaphore", 3])
    assert run.holders("x") == {}


def test_several_and_a_semaphore_stand_in_one_line(run: Runner) -> None:
    run.granted("s", "semaphore", resource="y", detail=detail(limit=2, permits=2))
    run.wait_all("m", "xy")
    assert run.waiting("t", "semaphore", resource="y", detail=detail(limit=2, permits=1)) == 2
    run.release("s", resource="y")
    assert list(run.holders("y")) == ["m"]
    run.release_all("m", "xy")
    assert list(run.holders("y")) == ["t"]


def test_re_entrant_holds_among_several_end_however_often_they_were_taken(run: Runner) -> None:
    for _ in range(3):
        run.acquire("a", resource="x", detail=detail(reentrant=True))
    run.granted("a", resource="y")
    assert run.release_all("a", "xy", all=1) == (False, [Ending("ok", 0), Ending("ok")])
    assert run.kinds() == set()


def test_what_is_more_than_plain_is_told_of_each_that_is_renewed_and_kept(run: Runner) -> None:
    first = run.granted("a", resource="x", detail=detail(reentrant=True))
    second = run.granted("a", "semaphore", resource="y", detail=detail(limit=5, permits=2))
    reply = run.renew_all("a", "xy", first, second, ttl_ms=90_000)
    assert reply == ("ok", [first, 90_000, b"exclusive 1 0 0 0 0,0,", second, 90_000, b"semaphore 0 2 5 0 0,0,"])
    assert run.acquire("b", "semaphore", resource="y", detail=detail(limit=5, permits=4)).code == "lock_held"


def test_one_that_was_held_as_long_as_it_may_be_keeps_all_from_being_renewed(run: Runner) -> None:
    token = run.granted("a", resource="x", ttl_ms=60_000, detail=detail(max_hold_ms=60_000))
    other = run.granted("a", resource="y", ttl_ms=90_000)
    assert run.renew_all("a", "xy", token, other, ttl_ms=90_000).fields[1] <= 60_000, "as long as it may"
    run.pass_time(59_970, linger=True)
    before = run.snapshot()
    code, (left_ms, *codes) = run.renew_all("a", "xy", token, other, ttl_ms=90_000)
    assert (code, left_ms < 50, codes) == ("lock_hold_exceeded", True, [b"lock_hold_exceeded", b"ok"])
    assert run.snapshot() == before
    run.release("a", resource="y")
    assert run.renew_all("a", "xy", token, other).fields == [b"lock_hold_exceeded", b"lock_lost"]


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_what_happens_to_each_of_several_is_recorded(run: Runner, mode: str) -> None:
    run.record()
    tokens = run.granted_all("a", "xy", mode)
    run.renew_all("a", "xy", *tokens)
    run.renew_all("a", "xy", *tokens, ttl_ms=90_000)
    run.release_all("a", "xy")
    again = tokens_of(run.wait_all("b", "xy", mode), "xy")
    run.withdraw_all("b", "xy")
    told = [(one.event, one.lock, one.owner, one.token) for one in run.events()[1:]]
    assert told == [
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

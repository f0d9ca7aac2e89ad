"""lock.renew_session: keeps a node's waiters queued, and returns the notifications that it missed."""

import pytest

from tests.lua.runner import SESSION_MS, Runner, waiter_of

OTHER = "07e4"


def test_renewal_keeps_a_session_alive(run: Runner) -> None:
    run.granted("a", ttl_ms=60_000)
    run.waiting("b")
    for _ in range(3):
        run.pass_time(SESSION_MS - 1_000)
        assert run.renew_session().fields == [0, b"0"]
    run.release("a")
    assert set(run.holders()) == {"b"}


@pytest.mark.parametrize("linger", [False, True])
def test_renewal_reports_that_the_session_had_expired(run: Runner, linger: bool) -> None:
    run.granted("a", ttl_ms=60_000)
    run.waiting("b")
    run.pass_time(SESSION_MS, linger=linger)
    assert run.renew_session().fields[0] == 1
    assert run.renew_session().fields[0] == 0


def test_a_notified_waiter_is_reported_until_it_claims_the_lock(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    run.claims_at_once = False
    run.release("a")
    for _ in range(2):
        assert run.renew_session().fields == [0, b"0", waiter_of("b").encode(), b""]
    assert run.wait("b").code == "ok"
    assert run.renew_session().fields == [0, b"0"]


def test_an_unclaimed_handover_of_another_session_is_reported_by_its_lock_key(run: Runner) -> None:
    run.granted("a")
    run.waiting("b", session=OTHER)
    run.claims_at_once = False
    run.release("a")
    assert run.renew_session().fields[2:] == [], "the waiter may still claim it"
    run.pass_time(2_001)
    assert run.renew_session().fields[2:] == [b"", run.key("hold", "res")]


def test_an_unclaimed_handover_is_forgotten_after_the_session_timeout(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    run.claims_at_once = False
    run.release("a")
    run.pass_time(2_001 + SESSION_MS)
    assert run.renew_session().fields[2::2] == [waiter_of("b").encode()]
    assert run.renew_session().fields[2:] == []


@pytest.mark.slow
def test_handovers_that_do_not_fit_in_one_reply_are_paged(run: Runner) -> None:
    run.claims_at_once = False
    for number in range(1_500):
        run.granted("a", resource=f"r{number}")
        run.wait(f"w{number}", resource=f"r{number}")
        run.release("a", resource=f"r{number}")
    notified: set[bytes] = set()
    cursor, calls = "0", 0
    while not calls or cursor != "0":
        _, next_cursor, *named = run.renew_session(cursor=cursor).fields
        cursor, calls = next_cursor.decode(), calls + 1
        notified |= set(named[::2])
    assert notified == {waiter_of(f"w{number}").encode() for number in range(1_500)}
    assert calls > 1

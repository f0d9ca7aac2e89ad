"""lock.renew: how long a lease runs after it, and which holds it keeps."""

import pytest

from tests.lua.runner import COUNTER_BITS, GENERATION, QUARANTINE_MS, Runner

MODES = ("exclusive", "shared")


@pytest.mark.parametrize("mode", MODES)
def test_a_renewal_never_shortens_a_lease_and_returns_the_remaining_time(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=60_000)
    run.pass_time(20_000)
    left_ms, *_ = run.renew("a", token, 5_000).fields
    assert 39_000 < left_ms <= 40_500
    assert 39_000 < run.lease_left_ms("a") <= 40_500
    run.pass_time(left_ms - 2_000)
    assert run.renew("a", token, 5_000).fields[0] == 5_000, "the new TTL now exceeds the remaining time"


@pytest.mark.parametrize("mode", MODES)
def test_redis_keeps_a_lease_for_longer_than_a_holder_with_a_slow_clock(run: Runner, mode: str) -> None:
    """By the drift of its clock and that of Redis: a second that the holder counts is 1.0202 s of Redis at the most."""
    token = run.granted("a", mode, ttl_ms=10_000_000)
    run.pass_time(10_190_000)
    assert run.renew("a", token, 10_000_000).code == "ok"
    run.pass_time(10_190_000)
    assert run.acquire("b").code == "lock_held"
    run.pass_time(13_000)
    assert run.acquire("b").code == "ok"


@pytest.mark.parametrize("mode", MODES)
def test_a_retry_does_not_renew_again_and_returns_the_remaining_time(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=30_000)
    assert run.renew("a", token, 40_000, request_id="r1") == ("ok", [40_000, mode.encode()])
    run.pass_time(30_000)
    before = run.snapshot()
    code, (left_ms, again) = run.renew("a", token, 40_000, request_id="r1")
    assert (code, 9_000 < left_ms <= 10_600, again) == ("ok", True, mode.encode())
    assert run.snapshot() == before


@pytest.mark.parametrize("ttl_ms", ["", 20_000])
@pytest.mark.parametrize("mode", MODES)
def test_a_hold_that_redis_may_have_lost_gets_lock_quarantine_not_lock_lost(
    run: Runner, mode: str, ttl_ms: str | int
) -> None:
    token = run.granted("a", mode)
    run.lose_everything()
    before = run.snapshot()
    code, (left_ms,) = run.renew("a", token, ttl_ms, request_id="r1")
    assert code == "lock_quarantine"
    assert 30_000 < left_ms <= QUARANTINE_MS
    assert run.snapshot() == before
    run.restore("a", token, mode, 90_000)
    assert run.renew("a", token, ttl_ms, request_id="r1").code == "lock_quarantine"
    run.pass_time(QUARANTINE_MS)
    assert run.renew("a", token, ttl_ms, request_id="r1").code == "ok"


@pytest.mark.parametrize("mode", MODES)
def test_a_token_mismatch_in_quarantine_is_not_reported_as_lock_lost(run: Runner, mode: str) -> None:
    """fence.restore_hold compares the tokens, renew does not."""
    low, high = (GENERATION << COUNTER_BITS) + 5, (GENERATION << COUNTER_BITS) + 7
    run.lose_everything()
    run.restore("a", low, mode)
    assert run.renew("a", high).code == "lock_quarantine"
    assert run.renew("b", high).code == "lock_quarantine"


def test_an_unknown_token_of_the_current_generation_is_lock_lost_even_in_quarantine(run: Runner) -> None:
    run.lose_everything()
    floor = run.generation << COUNTER_BITS
    for token in (floor, floor + 1):
        assert run.renew("a", token) == ("lock_lost", [])
    assert run.renew("a", floor - 1).code == "lock_quarantine"


@pytest.mark.parametrize("mode", MODES)
def test_renewal_is_refused_in_quarantine_even_if_redis_has_the_hold(run: Runner, mode: str) -> None:
    """It may be a copy from before the hold ended. After the quarantine no lease runs that
    is not in Redis, and none that began before it is shown."""
    token = run.granted("a", mode, ttl_ms=90_000)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    before = run.snapshot()
    code, (left_ms,) = run.renew("a", token, 20_000, request_id="r1")
    assert code == "lock_quarantine"
    assert 30_000 < left_ms <= QUARANTINE_MS
    assert run.snapshot() == before
    run.pass_time(QUARANTINE_MS)
    assert run.renew("a", token, request_id="r1") == ("ok", [90_000, mode.encode()])


# -- several at once: all or none


def test_multi_lock_renewal_fails_for_a_non_holder_or_one_stale_token(run: Runner) -> None:
    tokens = run.granted_all("a", "xy")
    assert run.renew_all("b", "xy", *tokens) == ("lock_lost", [b"lock_lost", b"lock_lost"])
    assert run.renew_all("a", "xy", tokens[0], tokens[1] - 1) == ("lock_lost", [b"ok", b"lock_lost"])


def test_a_multi_lock_retry_renews_nothing_and_is_refused_once_one_hold_has_ended(run: Runner) -> None:
    tokens = run.granted_all("a", "xy")
    run.renew_all("a", "xy", *tokens, ttl_ms=40_000, request_id="r1")
    run.pass_time(20_000)
    before = run.snapshot()
    left = run.renew_all("a", "xy", *tokens, ttl_ms=40_000, request_id="r1").fields[1::3]
    assert all(19_000 < left_ms <= 20_500 for left_ms in left)
    assert run.snapshot() == before
    run.release("a", resource="x")
    assert run.renew_all("a", "xy", *tokens, ttl_ms=40_000, request_id="r1").code == "lock_lost"


def test_multi_lock_renewal_is_refused_in_quarantine_even_if_redis_has_the_holds(run: Runner) -> None:
    tokens = run.granted_all("a", "xy")
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    code, (left_ms,) = run.renew_all("a", "xy", *tokens)
    assert (code, left_ms > QUARANTINE_MS - 10_000) == ("lock_quarantine", True)
    run.pass_time(QUARANTINE_MS)
    assert run.renew_all("a", "xy", *tokens).code == "lock_lost", "their leases have ended as well"

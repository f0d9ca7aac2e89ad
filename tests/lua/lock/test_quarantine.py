"""Quarantine: what locks do between the loss of their data and the end of the leases that were lost with it."""

import pytest

from tests.lua.runner import COUNTER_BITS, GENERATION, QUARANTINE_MS, Runner, detail

MODES = ("exclusive", "shared")


@pytest.mark.parametrize("mode", MODES)
def test_the_first_acquire_after_a_quarantine_expires_ends_it_and_is_granted(run: Runner, mode: str) -> None:
    run.lose_everything(60_000)
    run.pass_time(60_000)
    assert run.granted("a", mode) == (run.generation << COUNTER_BITS) + 1
    assert run.quarantine_left_ms() == -1
    assert run.granted("b", mode, resource="other") == (run.generation << COUNTER_BITS) + 2


def test_a_refusal_does_not_end_a_quarantine_that_is_over(run: Runner) -> None:
    old = run.granted("a")
    run.lose_everything(60_000)
    run.restore("a", old, ttl_ms=90_000)
    run.pass_time(60_000)
    before = run.snapshot()
    assert run.acquire("b").code == "lock_held"
    assert run.snapshot() == before


@pytest.mark.parametrize("mode", MODES)
def test_a_refusal_in_quarantine_reports_a_hold_that_redis_kept(run: Runner, mode: str) -> None:
    """Redis was restored from an older copy: its holds still block others, who may wait for them."""
    token = run.granted("a", mode)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    code, fields = run.acquire("w")
    assert (code, fields[0], fields[2]) == ("lock_held", mode.encode(), b"a")
    assert run.restore("a", token, mode).code == "ok"
    assert run.release("a", token).code == "ok"
    assert run.acquire("w").code == "lock_quarantine"


def test_queue_and_cache_keep_working_in_quarantine(run: Runner) -> None:
    version = run.put("k").fields[0]
    run.lose_everything()
    assert run.publish("m1").code == "ok"
    assert run.ack(run.receipt()) == ["ok"]
    assert run.put("k").fields[0] > version


def test_a_counter_above_the_floor_continues_after_a_quarantine(run: Runner) -> None:
    ahead = (GENERATION + 9) << COUNTER_BITS
    run.redis.set(run.key("tokens"), ahead)
    for _ in range(2):
        run.install(run.generation + 1, quarantine_ms=QUARANTINE_MS)
        assert run.acquire("a").code == "lock_quarantine", "a counter that is high enough is set aside, too"
    run.pass_time(QUARANTINE_MS)
    assert run.granted("a") == ahead


def test_the_largest_counter_survives_a_quarantine_exactly(run: Runner) -> None:
    largest = 2**53 - 1
    run.redis.set(run.key("tokens"), largest)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    run.shorten_quarantine(1_000)
    run.pass_time(1_000)
    assert run.granted("a") == largest


@pytest.mark.parametrize("in_quarantine", [False, True])
def test_a_lost_counter_is_reported_as_fence_missing_not_as_quarantine(run: Runner, in_quarantine: bool) -> None:
    if in_quarantine:
        run.lose_everything()
    run.redis.delete(run.key("tokens"))
    before = run.snapshot()
    for mode in MODES:
        assert run.acquire("a", mode, request_id="r1") == ("fence_missing", [])
    assert run.check() == ("fence_missing", [])
    assert run.install(run.generation) == ("fence_missing", [])
    assert run.snapshot() == before


@pytest.mark.parametrize("held", ["abcd", "abd", "bcd", "abc"])
def test_proven_reentry_in_quarantine_needs_a_hold_on_every_lock(run: Runner, held: str) -> None:
    run.lose_everything()
    for resource in held:
        run.restore("owner", GENERATION << COUNTER_BITS, resource=resource, entries=1)
    reply = run.acquire_all("owner", "abcd", detail=detail(reentrant=True), proven=run.generation)
    assert reply.code == ("ok" if held == "abcd" else "lock_quarantine")
    assert run.quarantine_left_ms() > 0

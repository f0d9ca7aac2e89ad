"""cache.correct_rate_limit: charges always count, and no refund lets an admission exceed the limit."""

from dataclasses import dataclass
from random import Random

import pytest

from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, ask, moves_the_clock, reserve
from tests.lua.runner import KEEP_MS, now_ms, out_of_memory

pytestmark = moves_the_clock

LIMIT = 1000
SLOT_MS = HOUR_MS // 50


def admit(run, cost):
    """Returns the time of the admission or reservation."""
    return ask(run, LIMIT, cost, with_time=1, reserve_within_ms=24 * HOUR_MS).fields[4]


def correct(run, admitted_ms, change, **more):
    reply = run.call("cache.correct_rate_limit", "a", per_ms=HOUR_MS, admitted_ms=admitted_ms, change=change, **more)
    return reply.fields[0]


def remaining(run):
    return ask(run, LIMIT, 0).fields[1]


def test_refund_takes_at_most_its_own_slot_and_keeps_the_expiry(run):
    times = []
    for _ in range(3):
        times.append(admit(run, 300))
        run.advance_clock(2 * SLOT_MS)
    assert [correct(run, at_ms, -500) for at_ms in (0, times[0] + SLOT_MS, times[1], times[1])] == [0, 0, -300, 0]
    assert remaining(run) == 400
    run.advance_clock(HOUR_MS)
    assert run.kinds() == set()


def test_refund_of_a_reservation_counts_once_whenever_it_is_repeated(run):
    admit(run, LIMIT)
    reserved_ms = admit(run, 900)
    results = []
    for passed_ms in (0, HOUR_MS, KEEP_MS + 2_000):
        run.advance_clock(passed_ms)
        results.append(correct(run, reserved_ms, -100, request_id="r"))
    assert (results, remaining(run)) == ([-100, -100, -100], 200)


def test_charge_counts_without_a_log_above_the_limit_and_above_maxmemory(run):
    with out_of_memory(run):
        assert correct(run, 0, 5 * LIMIT, request_id="r") == 5 * LIMIT
    assert (remaining(run), reserve(run, limit=LIMIT)) == (0, 1)


@dataclass
class Cost:
    at_ms: int
    amount: int


def used_since(ledger, since_ms):
    return sum(cost.amount for cost in ledger if cost.at_ms >= since_ms)


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 10))])
def test_admissions_among_corrections_agree_with_an_exact_ledger(run, seed):
    """The ledger merges and drops nothing, and makes every refund."""
    run.keep_ms = 24 * HOUR_MS
    random, ledger, uncorrected, seen = Random(seed), [], [], set()
    last_ms = 0
    for _ in range(700):
        run.advance_clock(random.randrange(random.choice((SLOT_MS, 12 * SLOT_MS))))
        if random.randrange(12) < len(uncorrected):
            cost = uncorrected.pop(random.randrange(len(uncorrected)))
            change = random.randrange(300) - cost.amount
            applied = correct(run, cost.at_ms, change)
            end_ms = max(now_ms(run), last_ms)
            if change > 0:
                assert applied == change
                ledger.append(Cost(end_ms, change))
                seen.add("charge at a reservation" if end_ms == last_ms else "charge")
            else:
                assert applied == change or (applied == 0 and cost.at_ms < end_ms - HOUR_MS)
                cost.amount += change
                seen.add("refund" if applied else "late refund")
            continue

        estimate, within_ms = random.randrange(1, 400), random.choice((0, HOUR_MS // 3, 2 * HOUR_MS))
        reply = ask(run, LIMIT, estimate, with_time=1, reserve_within_ms=within_ms)
        is_allowed, left, retry_after_ms, *times = reply.fields
        called_ms = now_ms(run)
        fits_ms = times[1] if is_allowed else called_ms + retry_after_ms
        earliest_ms = max(called_ms, last_ms)
        most_left = LIMIT - estimate - used_since(ledger, fits_ms - HOUR_MS)
        least_left = LIMIT - estimate - used_since(ledger, fits_ms - HOUR_MS - SLOT_MS)
        assert fits_ms >= earliest_ms, "it overtakes a reservation"
        assert most_left >= 0, "it exceeds the limit"
        assert fits_ms == earliest_ms or least_left < 0, "it waits without need"
        if is_allowed:
            assert least_left <= left <= most_left
            ledger.append(Cost(fits_ms, estimate))
            uncorrected.append(ledger[-1])
            last_ms = fits_ms
    assert seen == {"charge", "charge at a reservation", "refund", "late refund"}

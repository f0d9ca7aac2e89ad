"""cache.rate_limit: no window admits more than the limit, with little memory."""

from random import Random
from typing import Any

import pytest

from simpul_server.limits import PER_MS_MAX
from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, ask, moves_the_clock, reserve
from tests.lua.runner import Runner, out_of_memory


def test_a_refusal_consumes_nothing_and_reports_retry_after(run: Runner) -> None:
    assert ask(run).fields == [1, 2, 0]
    run.pass_time(HOUR_MS // 2)
    assert ask(run).fields == [1, 1, 0]
    before = run.snapshot()
    (*two, two_after_ms), (*three, three_after_ms) = ask(run, cost=2).fields, ask(run, cost=3).fields
    assert (two, three, ask(run, cost=0).fields, run.snapshot()) == ([0, 1], [0, 1], [1, 1, 0], before)
    assert 0 < two_after_ms <= HOUR_MS // 2 + 1 < three_after_ms <= HOUR_MS + 1
    run.pass_time(two_after_ms)
    assert ask(run, cost=2).fields == [1, 0, 0]


def test_changed_limit_applies_to_the_same_count(run: Runner) -> None:
    ask(run, cost=3)
    assert ask(run, limit=4).fields == [1, 0, 0]
    assert ask(run, limit=2).fields[:2] == [0, 0]
    assert ask(run, limit=2, cost=0).fields == [1, 0, 0]


@moves_the_clock
def test_no_window_admits_more_than_the_limit_and_the_log_stays_short(run: Runner) -> None:
    random, now_ms, limit = Random(1), 0, 1_000_000_000
    admitted: list[tuple[int, int]] = []
    for _ in range(300):
        cost, passed_ms = random.randrange(limit // 30), random.randrange(HOUR_MS // 50)
        if ask(run, limit, cost).fields[0]:
            admitted.append((now_ms, cost))
            assert sum(cost for at_ms, cost in admitted if at_ms >= now_ms - HOUR_MS + 1_000) <= limit
            assert run.redis.strlen(run.key("rate_window", "a")) < 800
        run.advance_clock(passed_ms)  # `pass_time` would move the log's entries across the borders of its slots
        now_ms += passed_ms
    assert 2 * limit < sum(cost for _, cost in admitted)
    assert len(admitted) < 300
    run.pass_time(HOUR_MS + 2_000)
    assert run.kinds() == set()


def test_low_memory_refuses_only_a_new_rate_limit_key(run: Runner) -> None:
    assert ask(run, is_short_of_memory=1).code == "store_nearly_full"
    with out_of_memory(run):
        assert [ask(run).fields, ask(run, is_short_of_memory=1).fields] == [[1, 2, 0], [1, 1, 0]]


def test_reservations_are_in_order_and_one_beyond_the_wait_changes_nothing(run: Runner) -> None:
    assert [reserve(run, cost=cost) for cost in (1, 3, 1, 2)] == [0, 1, 2, 2]
    before = run.snapshot()
    assert (reserve(run, hours=2.9), run.snapshot()) == (None, before)
    assert reserve(run, hours=3.1) == 3


def test_caller_with_a_higher_limit_does_not_overtake_a_reservation(run: Runner) -> None:
    assert [reserve(run, cost=3) for _ in range(2)] == [0, 1]
    is_allowed, remaining, retry_after_ms = ask(run, limit=100).fields
    assert (is_allowed, remaining, round(retry_after_ms / HOUR_MS, 1)) == (0, 0, 1)
    assert (ask(run, limit=100, cost=0).fields, reserve(run, limit=100)) == ([1, 0, 0], 1)


def test_entry_ahead_of_a_clock_that_was_put_back_is_no_reservation(run: Runner) -> None:
    ask(run)
    ahead = "local log = cmsgpack.unpack(redis.call('GET', KEYS[1])) log[1] = log[1] + 60000 "
    run.redis.eval(f"{ahead}redis.call('SET', KEYS[1], cmsgpack.pack(log), 'KEEPTTL')", 1, run.key("rate_window", "a"))
    assert ask(run).fields == [1, 1, 0]


@moves_the_clock
def test_retry_of_a_reservation_gets_the_remaining_delay(run: Runner) -> None:
    request: dict[str, Any] = {"limit": 1, "per_ms": 10_000, "cost": 1, "reserve_within_ms": 60_000}
    run.call("cache.rate_limit", "a", **request)
    delays_s = []
    for _ in range(3):
        delays_s.append(round(run.call("cache.rate_limit", "a", **request, request_id="r").fields[3] / 1000))
        run.advance_clock(6_000)
    assert delays_s == [10, 4, 0]


@moves_the_clock
def test_no_window_exceeds_the_limit_with_reservations_and_none_is_overtaken(run: Runner) -> None:
    random, now_ms = Random(2), 0
    admitted: list[tuple[int, int]] = [(0, 0)]
    for _ in range(300):
        cost, within_ms = random.choice((1, 1, 2, 7)), random.choice((0, HOUR_MS, 3 * HOUR_MS))
        is_allowed, _, _, *delay_ms = ask(run, 10, cost, reserve_within_ms=within_ms).fields
        if is_allowed:
            at_ms = now_ms + sum(delay_ms)
            assert admitted[-1][0] - 1_000 <= at_ms <= now_ms + within_ms
            admitted.append((at_ms, cost))
            assert sum(cost for earlier_ms, cost in admitted if earlier_ms >= at_ms - HOUR_MS + 1_000) <= 10
        passed_ms = random.randrange(HOUR_MS // 3)
        run.advance_clock(passed_ms)
        now_ms += passed_ms
    assert 100 < len(admitted) < 300


@pytest.mark.slow
def test_any_number_of_reservations_fits_into_a_short_log(run: Runner) -> None:
    def is_allowed() -> int:
        return run.call(
            "cache.rate_limit", "a", limit=1, per_ms=HOUR_MS // 6, cost=1, reserve_within_ms=PER_MS_MAX
        ).fields[0]

    assert sum(is_allowed() for _ in range(1_100)) == 1_100
    assert run.redis.strlen(run.key("rate_window", "a")) < 100

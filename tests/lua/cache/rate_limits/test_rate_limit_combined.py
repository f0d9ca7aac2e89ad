"""cache.rate_limit_combined: it decides each call as cache.rate_limit would, in order, or skips it."""

from random import Random

from simpul_server.limits import LEASE_MS_SHORT
from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, ask, reserve
from tests.lua.runner import Runner

ALLOWED, SKIPPED = 0, -1


def decide(run: Runner, *calls: tuple[str, int, int], per_ms: int = HOUR_MS, **more) -> list[tuple[int, int]]:
    """Takes the key, limit and cost of each call, and returns its verdict and what remains."""
    _, *numbers = run.rate_limit_combined(*calls, per_ms=per_ms, **more).fields
    return list(zip(numbers[::2], numbers[1::2], strict=True))


def test_random_groups_get_the_verdicts_of_single_calls(run: Runner) -> None:
    random, verdicts = Random(1), set()
    for _ in range(30):
        calls = [(random.choice("abc"), random.randint(10, 14), random.randint(0, 4)) for _ in range(5)]
        for (key, limit, cost), (wait_ms, remaining) in zip(calls, decide(run, *calls), strict=True):
            single = run.call("cache.rate_limit", f"single-{key}", limit=limit, per_ms=HOUR_MS, cost=cost)
            is_allowed, single_remaining, single_wait_ms = single.fields
            assert (wait_ms == ALLOWED, remaining) == (bool(is_allowed), single_remaining)
            assert abs(wait_ms - single_wait_ms) < HOUR_MS // 20
            verdicts.add(is_allowed)
        run.pass_time(HOUR_MS * 3 // 10)
    assert verdicts == {0, 1}


def test_refusals_and_reads_store_nothing_and_do_not_overtake_a_reservation(run: Runner) -> None:
    ask(run, cost=2)
    assert reserve(run, cost=2) == 1
    before = run.snapshot()
    (wait_ms, _), read = decide(run, ("a", 3, 1), ("b", 3, 0), request_id="r")
    assert (round(wait_ms / HOUR_MS), read, run.snapshot()) == (1, (ALLOWED, 3), before)


def test_cancelled_call_and_damaged_log_are_skipped_and_stop_no_other_call(run: Runner) -> None:
    run.redis.set(run.key("rate_window", "damaged"), b"\xc1")
    assert decide(run, ("a", 0, 1), ("damaged", 3, 1), ("a", 3, 1)) == [(SKIPPED, 0), (SKIPPED, 0), (ALLOWED, 2)]


def test_short_memory_skips_only_new_logs_of_long_windows(run: Runner) -> None:
    ask(run)
    assert decide(run, ("a", 3, 1), ("b", 3, 1), is_short_of_memory=1) == [(ALLOWED, 1), (SKIPPED, 0)]
    assert decide(run, ("c", 3, 1), per_ms=LEASE_MS_SHORT, is_short_of_memory=1) == [(ALLOWED, 2)]


def test_late_duplicate_does_not_count_a_call_that_was_skipped(run: Runner) -> None:
    assert decide(run, ("a", 3, 1), is_short_of_memory=1, request_id="r") == [(SKIPPED, 0)]
    assert decide(run, ("a", 3, 1), request_id="r") == [(SKIPPED, 0)]
    assert ask(run, cost=0).fields == [1, 3, 0]

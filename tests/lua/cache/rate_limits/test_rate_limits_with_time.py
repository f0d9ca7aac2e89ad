"""cache.rate_limits_with_time: the reply of cache.rate_limits, and the time of the admission."""

from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, moves_the_clock
from tests.lua.runner import now_ms


def ask(run, cost, script="cache.rate_limits_with_time", **more):
    limit = {"limit": 10, "per_ms": HOUR_MS, "cost": cost, "is_short_of_memory": ""}
    return run.call(script, "a", items=[limit], **more).fields


@moves_the_clock
def test_only_a_counted_cost_has_a_time_and_both_scripts_share_outcomes(run):
    assert ask(run, 6, "cache.rate_limits", request_id="r") == [1, 0, 4]
    admitted_ms = now_ms(run)
    run.advance_clock(5_000)
    assert ask(run, 6, request_id="r") == [1, 0, admitted_ms, 4]
    assert ask(run, 0) == [1, 0, 0, 4]
    fits_ms = admitted_ms + HOUR_MS + 1
    assert ask(run, 7) == [0, fits_ms - now_ms(run), 0, 4]
    assert ask(run, 7, reserve_within_ms=HOUR_MS) == [1, fits_ms - now_ms(run), fits_ms, 3]

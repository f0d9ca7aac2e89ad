"""cache.rate_limit: no window admits more than the limit, with little memory."""

from random import Random

import pytest

from tests.lua.runner import Reply, Runner, out_of_memory
from tests.simulator.redis import determinism

HOUR_MS = 3_600_000


def ask(run: Runner, limit: int = 3, cost: int = 1, **more: object) -> Reply:
    return run.call("cache.rate_limit", "a", limit=limit, per_ms=HOUR_MS, cost=cost, **more)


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


@pytest.mark.skipif(bool(determinism.skip_reason()), reason="it moves the clock of Redis by hours")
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

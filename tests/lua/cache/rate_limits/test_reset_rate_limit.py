"""cache.reset_rate_limit: a count starts anew, once for each request."""

from tests.lua.cache.rate_limits.rate_limit_calls import ask, reserve
from tests.lua.runner import Runner, out_of_memory


def test_reset_forgets_count_and_reservations_and_its_retry_forgets_nothing(run: Runner) -> None:
    assert [reserve(run, cost=3) for _ in range(2)] == [0, 1]
    with out_of_memory(run):
        for remaining in (2, 1):
            assert run.call("cache.reset_rate_limit", "a", request_id="r").fields == [b"1"]
            assert ask(run).fields == [1, remaining, 0]

"""cache.refund_rate_limit: after a refund, a retry of the admission counts again."""

from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, ask
from tests.lua.runner import Reply, Runner


def admit(run: Runner) -> int:
    """Returns the time of the admission."""
    return int(ask(run, limit=10, cost=4, request_id="job", with_time=1).fields[-1])


def refund(run: Runner, admitted_ms: int, admission_id: str = "job") -> Reply:
    arguments = {"per_ms": HOUR_MS, "admitted_ms": admitted_ms, "change": -3}
    outcome = run.partition.outcome + admission_id.encode()
    return run.call_with_keys("cache.refund_rate_limit", "a", [outcome], request_id="refund", **arguments)


def remaining(run: Runner) -> int:
    return int(ask(run, limit=10, cost=0).fields[1])


def test_retry_of_a_refunded_admission_counts_once_more(run: Runner) -> None:
    admitted_ms = admit(run)
    assert refund(run, admitted_ms) == ("ok", [-3])
    admit(run)
    assert refund(run, admitted_ms) == ("ok", [-3]), "a retry of the refund changes nothing"
    admit(run)
    assert remaining(run) == 10 - 1 - 4


def test_refund_keeps_the_outcome_of_another_kind_of_request(run: Runner) -> None:
    first = run.put("k", request_id="put")
    refund(run, admit(run), admission_id="put")
    assert run.put("k", request_id="put") == first

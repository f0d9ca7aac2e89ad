"""queue.admit: for how long an admitted job holds others back. tests/cluster/overload has the other rules."""

import pytest

from tests.lua.runner import Runner, delivery_named


@pytest.mark.parametrize("is_full", [0, 1])
def test_admission_lapses_after_a_minute_unless_redis_is_full(run: Runner, is_full: int) -> None:
    run.publish("first", "second")
    first, second = (delivery_named(delivery.receipt) for delivery in run.consume(2, visibility_ms=3_600_000))
    assert run.call("queue.admit", "topic", is_full=is_full, **first).fields == [1]
    admitted = run.key("admitted", "topic")
    assert 0 < run.redis.pttl(admitted) <= 60_000

    run.redis.pexpire(admitted, 3_600_000)
    assert run.call("queue.admit", "topic", is_full=is_full, **second).fields == [0]
    assert (run.redis.pttl(admitted) <= 60_000) == is_full, "only then does a refusal restart the minute"

    run.redis.delete(admitted)
    assert run.call("queue.admit", "topic", is_full=is_full, **second).fields == [1]


def test_stale_receipt_is_refused(run: Runner) -> None:
    run.publish("j")
    (delivery,) = run.consume(1, visibility_ms=1_000)
    run.pass_time(1_002)
    assert run.call("queue.admit", "topic", **delivery_named(delivery.receipt)).code == "receipt_expired"
    assert not run.redis.exists(run.key("admitted", "topic"))

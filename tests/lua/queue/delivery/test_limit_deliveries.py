"""queue.limit_deliveries: a message in flight gets its own max_deliveries."""

import pytest

from tests.lua.runner import Runner, delivery_named

VISIBILITY_MS = 1_000


def limit(run: Runner, receipt: str, max_deliveries: int) -> None:
    run.call("queue.limit_deliveries", "topic", items=[{**delivery_named(receipt), "max_deliveries": max_deliveries}])


def time_out(run: Runner) -> None:
    run.pass_time(2 * VISIBILITY_MS)
    run.process_due()


@pytest.mark.parametrize(("of_topic", "own", "dead"), [(1, 2, []), (5, 1, ["a"])])
def test_own_limit_decides_whether_a_timed_out_delivery_is_the_last(
    run: Runner, of_topic: int, own: int, dead: list[str]
) -> None:
    run.configure(max_deliveries=of_topic)
    run.publish("a")
    limit(run, run.receipt(VISIBILITY_MS), own)
    time_out(run)
    assert run.peek_ids("dead") == dead


def test_receipt_of_an_earlier_delivery_sets_no_limit(run: Runner) -> None:
    run.publish("a")
    earlier = run.receipt()
    run.nack(earlier)
    run.receipt(VISIBILITY_MS)
    limit(run, earlier, 1)
    time_out(run)
    assert run.peek_ids("dead") == []

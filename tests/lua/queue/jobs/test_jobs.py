"""Kept messages as time passes. What clients see of jobs is in tests/server/http/queue/test_jobs.py."""

from tests.lua.queue.jobs.job_calls import state
from tests.lua.runner import Message, Runner, published_on


def test_finished_messages_expire_a_hundred_at_a_time_and_leave_no_keys(run: Runner) -> None:
    run.configure(keep_finished_ms=60_000)
    run.publish(*(f"m{number}" for number in range(150)))
    run.ack(*(delivery.receipt for delivery in run.consume(150)))
    run.configure(keep_finished_ms="")
    moved, left_ms, *_ = run.process_due().fields
    assert (moved, state(run, "m0")) == (0, "done")
    assert 30_000 < left_ms <= 61_000
    run.pass_time(61_000)
    assert [run.process_due().fields[:2] for _ in range(2)] == [[100, 0], [50, -1]]
    assert run.kinds() == set()
    assert run.topics() == set()


def test_every_end_of_a_kept_message_is_announced(run: Runner) -> None:
    run.configure(keep_finished_ms=600_000, max_deliveries=1)
    run.publish(Message("cancelled", key="k"), "dead", "done", Message("next", key="k"))
    receipts = {delivery.id: delivery.receipt for delivery in run.consume(3)}
    run.publish(Message("expired", ttl_ms=60_000), "gone")
    run.call("queue.cancel", "topic", id="cancelled")
    with published_on(run, "simpul:test:wake:jobs") as notices:
        run.ack(receipts["done"])
        run.purge("", "gone")
        run.pass_time(60_002)
        run.process_due()
    ends = ["cancelled", "dead", "done", "expired", "gone"]
    assert sorted(notice.partition(b"\0")[2].decode() for notice in notices) == ends
    assert [state(run, name) for name in ends] == ends
    assert run.consume_ids(9) == ["next"]

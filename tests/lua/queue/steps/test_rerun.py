"""queue.rerun, in states that need a clock or another script. The tests of /queue/rerun have the others."""

from tests.lua.queue.steps.deliveries import deliver
from tests.lua.runner import Message, Runner


def why_skipped(run: Runner) -> bytes:
    return run.call("queue.rerun", "topic", id="j", name="price").fields[0]


def test_job_past_its_ttl_is_skipped_before_and_after_it_is_ended(run: Runner) -> None:
    run.configure(keep_finished_ms=60_000)
    run.publish(Message("j", ttl_ms=1_000))
    run.call("queue.suspend", "topic", name="price", state="waiting", **deliver(run))
    run.pass_time(1_002)
    assert why_skipped(run) == b"expired"
    assert run.consume(1) == []
    assert why_skipped(run) == b"expired"


def test_finished_job_outlasts_its_old_retention_and_is_skipped_once_its_journal_is_dropped(run: Runner) -> None:
    def finish() -> None:
        delivery = deliver(run)
        run.call("queue.step", "topic", name="price", result="1", **delivery)
        run.call("queue.ack", "topic", items=[delivery])

    run.configure(keep_finished_ms=1_000)
    run.publish("j")
    finish()
    assert why_skipped(run) == b""
    run.pass_time(2_002)
    finish()
    run.call("queue.drop_journals", "topic", bytes_max=0, items=[{"id": "j"}])
    assert why_skipped(run) == b"journal_dropped"

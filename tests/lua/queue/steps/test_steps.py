"""queue.steps begins the journal, to which failed attempts are added."""

from simpul_server.queue.steps.journal import decode_journal
from tests.lua.queue.steps.deliveries import deliver
from tests.lua.runner import Runner, delivery_named, out_of_memory


def test_timed_out_attempt_is_added_to_the_errors(run: Runner) -> None:
    run.publish("j")
    run.call("queue.steps", "topic", **deliver(run))
    run.pass_time(1_002)
    (failed,) = decode_journal(run.call("queue.steps", "topic", **deliver(run)).fields[0]).errors
    assert (failed.attempt, failed.error.startswith("the worker vanished")) == (1, True)


def test_nack_above_maxmemory_passes_without_growing_the_journal(run: Runner) -> None:
    run.publish("j")
    (delivery,) = run.consume(1)
    run.call("queue.steps", "topic", **delivery_named(delivery.receipt))
    with out_of_memory(run):
        assert run.hand_back(delivery.receipt, error="boom").code == "ok"
    assert run.call("queue.steps", "topic", **deliver(run)).fields[0] == b""

"""queue.step stores a result only under a valid receipt."""

from simpul_server.queue.steps.journal import decode_journal
from tests.lua.queue.steps.test_steps import deliver
from tests.lua.runner import Runner


def test_timed_out_delivery_stores_no_step(run: Runner) -> None:
    run.publish("j")
    delivery = deliver(run)
    run.pass_time(1_002)
    before = run.snapshot()
    assert run.call("queue.step", "topic", name="s", result="1", **delivery).code == "receipt_expired"
    assert run.snapshot() == before


def test_journal_of_layout_5_is_read_by_scripts_and_nodes(run: Runner) -> None:
    """These bytes are in the Redis of users, so they never change."""
    step = b'\0scharge\1done 1790000000000 0 {"n": 1}'
    stored = step + b"\0e1\1failed 1790000000001 0 no stock\0ggo\1sent 1790000000002 0 7"
    run.publish("j")
    run.redis.hset(run.key("messages", "topic"), b"\x0bj", stored)
    assert run.call("queue.step", "topic", name="charge", result="2", **deliver(run)).fields == [step]
    journal = decode_journal(stored)
    assert (journal.steps[0].name, journal.errors[0].error, bytes(journal.signals[0].data)) == (
        "charge",
        "no stock",
        b"7",
    )

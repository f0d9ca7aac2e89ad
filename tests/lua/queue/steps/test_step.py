"""queue.step stores a result only under a valid receipt."""

import msgspec
import pytest

from simpul_server.queue.steps.journal import Journal, decode_journal
from tests.harness.support import RedisServer
from tests.lua.metered_runner import MeteredRunner
from tests.lua.queue.steps.deliveries import deliver
from tests.lua.runner import Runner, delivery_named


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


def journal_of(run: Runner) -> Journal:
    return decode_journal(run.call("queue.find", "topic", id="j").fields[-1])


@pytest.mark.parametrize("result_bytes", [1, 1_000])
def test_step_reads_and_writes_its_own_size_however_long_the_journal_is(
    any_server: RedisServer, result_bytes: int
) -> None:
    run = MeteredRunner(any_server)
    run.publish("j")
    delivery, names = dict(delivery_named(run.receipt())), [f"step {number}" for number in range(200)]
    costs = []
    for name in names:
        run.call("queue.step", "topic", name=name, result="1" * result_bytes, **delivery)
        costs.append(run.bytes_read + run.bytes_written)
    assert sum(costs[-50:]) < 2 * sum(costs[:50])
    assert [step.name for step in journal_of(run).steps] == names


def test_long_journal_of_layout_5_continues_in_pages_and_leaves_with_its_job(run: Runner) -> None:
    steps = b"".join(b"\0s%d\1done 1790000000000 0 %d" % (number, number) for number in range(100))
    stored = b"\0sgo\1waiting 1790000000000 0 \0e1\1failed 1790000000001 0 no stock" + steps
    run.publish("j")
    run.redis.hset(run.key("messages", "topic"), b"\x0bj", stored)
    receipt, expected = run.receipt(), decode_journal(stored)
    run.call("queue.step", "topic", name="new", result="1", **delivery_named(receipt))
    for name in ("0", "57", "99"):
        (entry,) = run.call("queue.step", "topic", name=name, result="-1", **delivery_named(receipt)).fields
        assert entry.endswith(b" " + name.encode())
    run.call("queue.signal", "topic", id="j", name="go", data="7")
    run.hand_back(receipt, error="again")
    journal = journal_of(run)
    assert (journal.steps[0].state, journal.steps[1:-1], journal.steps[-1].name) == (
        "received",
        expected.steps[1:],
        "new",
    )
    assert [failed.error for failed in journal.errors] == ["no stock", "again"]
    run.call("queue.cancel", "topic", id="j")
    assert "messages" not in run.kinds()


def test_name_that_is_twice_in_one_call_is_stored_once(run: Runner) -> None:
    run.publish("j")
    following = msgspec.msgpack.encode(["b", "2", "a", "3", "b", "4"])
    run.call("queue.step", "topic", name="a", result="1", following=following, **deliver(run))
    assert [(step.name, step.result) for step in journal_of(run).steps] == [
        ("a", msgspec.Raw(b"1")),
        ("b", msgspec.Raw(b"2")),
    ]

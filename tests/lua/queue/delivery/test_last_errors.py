"""The last errors of a topic, as queue.inspect reports them."""

import pytest
from msgspec import msgpack

from simpul_server.queue.records import last_delivery
from tests.harness.support import FLAVOURS
from tests.lua.runner import Message, Runner


def errors(run: Runner) -> list[tuple[str, str, str]]:
    """Id, consumer and text of each."""
    packed = run.call("queue.inspect", "topic").fields[10]
    return [
        (message_id, last_delivery(by.encode()).consumer, text) for message_id, _, by, text in msgpack.decode(packed)
    ]


def test_the_last_five_are_kept_newest_first(run: Runner) -> None:
    run.publish(Message("m", key="a key", priority=3))
    for number in range(7):
        run.nack(run.consume(consumer=f"c{number}")[0].receipt, error=f"e{number}", uncounted="1")
        run.nack(run.receipt(), uncounted="1")
    assert errors(run) == [("m", f"c{number}", f"e{number}") for number in (6, 5, 4, 3, 2)]


def test_dead_lettering_is_recorded_as_an_error_even_without_an_error_text(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish("lapses", "fails", "is buried", "says why")
    run.consume(visibility_ms=1_000)
    run.nack(run.receipt())
    run.hand_back(run.receipt(), reason="no such customer")
    run.hand_back(run.receipt(), reason="no such customer", error="404")
    run.pass_time(1_001)
    run.process_due()
    assert [(message_id, text) for message_id, _, text in errors(run)] == [
        ("lapses", "the worker vanished or took too long: it did not answer before the visibility timeout"),
        ("says why", "404"),
        ("is buried", "no such customer"),
        ("fails", "max_deliveries"),
    ]


@pytest.mark.parametrize("any_server", FLAVOURS, indirect=True)
def test_a_long_error_is_truncated_to_200_characters(run: Runner) -> None:
    run.publish("m")
    for text in ("a" * 199 + "öß", "語" * 2_000, "🙂" * 200, "ö" * 199, "a\n"):
        run.nack(run.receipt(), error=text, uncounted="1")
        assert errors(run)[0][2] == text[:200]


def test_last_errors_are_deleted_with_an_empty_topic(run: Runner) -> None:
    run.publish("m")
    run.nack(run.receipt(1_000), error="once")
    run.ack(run.receipt(1_000))
    assert errors(run) == [("m", "c1", "once")]
    run.pass_time(1_001)
    run.process_due()
    assert run.kinds() == set()

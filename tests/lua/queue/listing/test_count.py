"""queue.count: the same numbers as queue.inspect, for several topics."""

import pytest

from tests.lua.runner import Message, Runner, now_ms

COUNTS = (
    "ready",
    "delayed",
    "inflight",
    "age",
    "dead",
    "waiting",
    "waiting_consumers",
    "longest_delivery_ms",
    "is_full",
    "ready_after_ms",
    "finished",
    "expired",
    "dropped",
    "paused_in",
    "paused_out",
    "is_letter_next",
    "key_blocked_ms",
)
USUALLY_ZERO = COUNTS[COUNTS.index("is_full") :]


def test_several_topics_are_counted_as_each_alone(run: Runner) -> None:
    run.publish("a", "b", "c", topic="plain")
    run.publish(
        "a", Message("b", delay_ms=5_000), Message("c", priority=3), Message("d", key="k"), Message("e", key="k")
    )
    run.consume(1)
    run.purge("", "a")
    run.park(topic="empty")
    topics = ["plain", "topic", "empty"]
    _, (_, *counts) = run.count(*topics, "none")
    for number, topic in enumerate(topics):
        alone, together = run.counted(topic), dict(zip(COUNTS, counts[len(COUNTS) * number :], strict=False))
        assert abs(alone.pop("age") - together.pop("age")) < 1_000
        assert (together.pop("longest_delivery_ms") < 0) == (together["inflight"] == 0)
        assert {together.pop(name) for name in USUALLY_ZERO} == {0}
        assert together.items() <= alone.items()
    of_missing_topic = counts[3 * len(COUNTS) :]
    assert of_missing_topic == [-1, 0, 0, -1, 0, 0, 0, -1] + [0] * len(USUALLY_ZERO)


def test_the_longest_delivery_is_measured_from_its_start_despite_extensions(run: Runner) -> None:
    def longest_ms() -> tuple[int, int]:
        """According to queue.count and to queue.inspect."""
        return int(run.count("topic").fields[COUNTS.index("longest_delivery_ms") + 1]), int(
            run.call("queue.inspect", "topic").fields[11]
        )

    def is_longest(receipt: str) -> bool:
        began_ms = int(receipt.split(".")[2][:13])
        before_ms, lasts_ms, after_ms = now_ms(run), longest_ms(), now_ms(run)
        return all(before_ms <= began_ms + duration_ms <= after_ms for duration_ms in lasts_ms)

    run.publish("a", "b")
    assert longest_ms() == (-1, -1)
    first = run.receipt()
    run.advance_clock(100)
    second = run.receipt()
    run.extend(first, visibility_ms=120_000)
    assert is_longest(first)
    run.ack(first)
    assert is_longest(second)
    run.pass_time(60_000)
    assert longest_ms() == (-1, -1), "it has timed out"


@pytest.mark.parametrize("overflow", ["reject", "drop_oldest"])
def test_a_topic_is_full_while_the_next_publish_is_refused(run: Runner, overflow: str) -> None:
    def is_full() -> int:
        full = int(run.count("topic").fields[COUNTS.index("is_full") + 1])
        assert (run.publish("probe").code == "topic_full") == full
        run.purge("", "probe")
        return full

    run.configure(max_length=2, overflow=overflow)
    run.publish("a")
    assert not is_full()
    run.publish("b")
    assert is_full() == (overflow == "reject")
    if overflow == "drop_oldest":
        run.publish("a", "b")
    receipts = [run.receipt(), run.receipt()]
    assert is_full(), "nothing can be dropped"
    run.ack(receipts[0])
    assert not is_full()


def test_only_the_first_topics_are_counted_when_messages_are_large(run: Runner) -> None:
    topics = [f"t{number}" for number in range(5)]
    for topic in topics:
        run.publish(Message("m", data=b"x" * 200_000), topic=topic)
    assert len(run.count(*topics).fields) == 1 + 2 * len(COUNTS)


def test_only_the_first_topics_are_counted_when_many_messages_are_in_flight(run: Runner) -> None:
    topics = [f"t{number}" for number in range(8)]
    for topic in topics:
        run.publish(*map(str, range(25)), topic=topic)
        run.consume(25, topic=topic)
    assert len(run.count(*topics).fields) == 1 + 5 * len(COUNTS)

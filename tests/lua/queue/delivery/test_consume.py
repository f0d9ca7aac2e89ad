"""queue.consume: which messages are delivered, in which order, and that none is lost or delivered twice at a time."""

from itertools import takewhile

import pytest

from tests.lua.runner import GENERATION, Message, Runner, now_ms


def test_an_empty_topic_delivers_nothing_and_keeps_nothing(run: Runner) -> None:
    before = run.snapshot()
    assert run.consume_raw(10, request_id="r1") == ("ok", [])
    assert run.snapshot() == before


def test_a_delivery_names_message_attempt_time_and_generation(run: Runner) -> None:
    run.publish(Message("id.with.dots", b"1"))
    (delivered,) = run.consume()
    generation, attempt, delivered_at, message_id = delivered.receipt.split(".", 3)
    assert (int(generation), int(attempt), message_id) == (GENERATION, 1, "id.with.dots")
    assert abs(int(delivered_at) // 100 - now_ms(run)) < 10_000
    assert delivered.attempt == 1


def test_a_thousand_are_delivered_at_the_most(run: Runner) -> None:
    for batch in range(2):
        run.publish(*(f"m{batch}-{number}" for number in range(1_000)))
    assert len(run.consume(5_000)) == 1_000


def test_a_batch_that_times_out_keeps_its_order(run: Runner) -> None:
    ids = [f"m-{number}" for number in range(1, 101)]
    run.publish(*ids)
    run.consume(100, visibility_ms=1_000)
    run.pass_time(1_002)
    assert run.consume_ids(100) == ids


def test_due_messages_become_ready_a_hundred_at_a_time(run: Runner) -> None:
    run.publish(*(Message(f"m{number}", delay_ms=1_000) for number in range(250)))
    run.pass_time(2_000)
    for left in (150, 50, 0, 0):
        run.consume(1)
        assert run.redis.zcard(run.key("delayed", "topic")) == left


def test_no_message_is_lost_when_many_deliveries_time_out_together(run: Runner) -> None:
    ids = {f"m{number}" for number in range(250)}
    run.publish(*ids)
    for _ in range(3):
        run.consume(100, visibility_ms=1_000)
    run.pass_time(2_000)
    seen: list[str] = []
    while batch := run.consume(100):
        seen += [delivery.id for delivery in batch]
        run.ack(*(delivery.receipt for delivery in batch))
    assert (len(seen), set(seen)) == (250, ids)
    assert run.kinds() == set()


def test_four_mebibytes_end_a_batch(run: Runner) -> None:
    big = bytes(1_000_000)
    run.publish(*(Message(f"m{number}", big) for number in range(6)))
    assert len(run.consume(100)) == 5, "the one that crosses the bound is still delivered"
    assert run.counts() == (1, 0, 5)


def test_four_mebibytes_end_a_batch_on_the_fast_path(run: Runner) -> None:
    run.publish("first", *(Message(f"m{number}", bytes(1_000_000)) for number in range(7)))
    run.consume(1)
    assert run.consume_ids(100) == [f"m{number}" for number in range(5)]
    assert run.consume_ids(100) == ["m5", "m6"]


def test_an_id_whose_record_was_lost_is_skipped(run: Runner) -> None:
    run.publish("a", "b")
    run.redis.hdel(run.key("messages", "topic"), "a")
    assert run.consume_ids(2) == ["b"]
    assert run.counts() == (0, 0, 1)


def test_a_retry_returns_the_same_deliveries_and_no_others(run: Runner) -> None:
    run.publish(*"abc")
    first = run.consume(2, request_id="r1")
    run.install(GENERATION + 1)
    assert run.consume(2, request_id="r1") == first
    assert run.consume_ids(2) == ["c"]


@pytest.mark.parametrize("end", ["ack", "nack", "lapse", "lapse and move"])
def test_a_retry_omits_messages_that_are_no_longer_in_flight(run: Runner, end: str) -> None:
    run.publish(*"ab")
    first, second = run.consume(2, visibility_ms=1_000, request_id="r1")
    run.extend(second.receipt, 60_000)
    if end == "ack":
        run.ack(first.receipt)
    elif end == "nack":
        run.nack(first.receipt)
    else:
        run.pass_time(1_002)
        if end == "lapse and move":
            run.publish("other", topic="elsewhere")
            run.consume()
    assert run.consume(2, visibility_ms=1_000, request_id="r1") == [second]


def test_a_retry_of_an_empty_consume_is_evaluated_again(run: Runner) -> None:
    assert run.consume(request_id="r1") == []
    run.publish("a")
    assert len(run.consume(request_id="r1")) == 1


@pytest.mark.parametrize("priority", [0, 5])
def test_large_messages_come_in_several_replies_in_their_order(run: Runner, priority: int) -> None:
    run.publish(*(Message(name, bytes(1_500_000), priority=priority) for name in "abcde"))
    assert run.consume_ids(5) == ["a", "b", "c"]
    assert run.consume_ids(5) == ["d", "e"]


def test_a_retry_omits_a_message_that_redis_has_lost(run: Runner) -> None:
    run.publish("a")
    assert run.consume_ids(request_id="r1") == ["a"]
    run.redis.delete(run.key("messages", "topic"))
    assert run.consume_ids(request_id="r1") == []


def test_a_retry_of_a_single_message_consume_returns_the_same_delivery(run: Runner) -> None:
    run.publish(*"abc")
    run.consume()  # from the first delivery on it is known when something is due
    first = run.consume(request_id="r1")
    assert run.consume(request_id="r1") == first
    assert run.consume_ids() == ["c"]


@pytest.mark.parametrize("priority", [0, 1])
def test_large_messages_that_do_not_fit_into_the_reply_are_not_read(run: Runner, priority: int) -> None:
    run.publish("first")
    run.receipt()  # from now on a list takes the plain path
    ids = [f"m{number}" for number in range(9)]
    run.publish(*(Message(name, b"1" * 2**20, priority=priority) for name in ids))
    with run.redis.monitor() as monitor:
        assert run.consume_ids(9) == ids[:4]
        run.redis.echo("end")
        commands = [
            entry["command"].split()
            for entry in takewhile(lambda entry: entry["command"] != "ECHO end", monitor.listen())
        ]
    assert [word for words in commands if words[0] in ("HGET", "HMGET") for word in words if word in ids] == ids[:4]
    assert run.consume_ids(9) == ids[4:8]

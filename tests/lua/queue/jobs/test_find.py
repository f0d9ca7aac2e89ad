"""queue.find: where one message is, and how many come before it."""

from simpul_server.queue.records import last_delivery
from tests.lua.runner import Message, Runner


def find(run: Runner, message_id: str) -> tuple[str, int]:
    """State, and how many are ahead."""
    _, state, ahead, *_ = run.call("queue.find", "topic", id=message_id).fields
    return state.decode(), ahead


def test_a_message_is_found_in_each_state(run: Runner) -> None:
    run.publish("dead", "flying", "a", "b", Message("high", priority=5), Message("higher", priority=9))
    run.publish(Message("late", delay_ms=60_000), *(Message(f"k{number}", key="k") for number in range(3)))
    run.publish(Message("other", key="k "), Message("beside", key="k "))
    assert [find(run, name) for name in ("higher", "high", "dead", "b")] == [("ready", at) for at in (0, 1, 2, 5)]
    run.ack(*(delivery.receipt for delivery in run.consume(2)))
    run.hand_back(run.receipt(), reason="why")
    run.consume()
    assert find(run, "dead") == ("dead", -1)
    assert find(run, "flying") == ("inflight", -1)
    assert find(run, "late") == ("delayed", -1)
    assert [find(run, f"k{number}") for number in range(3)] == [("ready", 2), ("waiting", 1), ("waiting", 2)]
    assert find(run, "beside") == ("waiting", 1)
    assert run.call("queue.find", "topic", id="none") == ("message_unknown", [])


def test_find_returns_the_same_fields_as_peek(run: Runner) -> None:
    run.publish("a")
    run.hand_back(run.receipt(), reason="why", error="no paper")
    now_ms, _, _, died_ms, delivered, record, reason, *_ = run.call("queue.find", "topic", id="a").fields
    assert [(b"a", died_ms, delivered, record, reason)] == run.peek("dead")
    delivered_ms = last_delivery(delivered).at_ms
    assert delivered_ms is not None
    assert now_ms - 10_000 < delivered_ms <= int(died_ms) <= now_ms


def test_a_position_that_would_need_a_scan_is_reported_as_unknown(run: Runner) -> None:
    run.publish(*(f"m{number}" for number in range(1_001)))
    assert (find(run, "m999"), find(run, "m1000")) == (("ready", 999), ("ready", -1))
    run.purge("", "m0")
    run.publish("m0")
    assert find(run, "m0") == find(run, "m1") == ("ready", -1)

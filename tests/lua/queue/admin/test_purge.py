"""queue.purge: which messages are deleted, and which stay."""

import pytest

from tests.lua.runner import Message, Runner


def fill(run: Runner) -> str:
    """Two messages in each state; a receipt of one in flight."""
    run.publish("dead1", "dead2", "fly1", "fly2")
    dead = run.consume(2)
    for delivery in dead:
        run.hand_back(delivery.receipt, reason="bad")
    receipt = run.consume(2)[0].receipt
    run.publish("ready1", Message("ready2", priority=4))
    run.publish(Message("late1", delay_ms=60_000), Message("late2", delay_ms=60_000))
    run.publish(Message("k1", key="k"), Message("wait1", key="k"), Message("wait2", key="k"))
    return receipt


def states(run: Runner) -> dict[str, int]:
    counted = run.counted()
    return {name: counted[name] for name in ("ready", "delayed", "inflight", "waiting", "dead")}


@pytest.mark.parametrize("state", ["ready", "delayed", "waiting", "dead"])
def test_purge_by_state_removes_only_messages_in_that_state(run: Runner, state: str) -> None:
    receipt = fill(run)
    before = states(run)
    # Removing the ready message of an ordering key makes the next one ready.
    is_followed = state == "ready"
    assert run.purge(state).fields == [before[state], int(is_followed)]
    after = {**before, state: 0}
    if is_followed:
        after |= {"ready": 1, "waiting": before["waiting"] - 1}
    assert states(run) == after
    assert run.ack(receipt) == ["ok"]


@pytest.mark.parametrize("state", ["ready", "delayed", "waiting", "dead"])
def test_purge_of_ids_with_a_state_removes_only_those_in_that_state(run: Runner, state: str) -> None:
    fill(run)
    before = states(run)
    assert run.purge(state, "dead1", "fly1", "ready1", "late1", "wait1", "none").fields == [1, 0]
    assert states(run) == {**before, state: before[state] - 1}


def test_purge_by_id_removes_messages_in_any_state_except_in_flight(run: Runner) -> None:
    receipt = fill(run)
    assert run.purge("", "dead1", "fly1", "ready1", "ready2", "late1", "wait1", "none").fields == [5, 0, [b"fly1"]]
    assert states(run) == {"ready": 1, "delayed": 1, "inflight": 2, "waiting": 1, "dead": 1}
    assert run.ack(receipt) == ["ok"]
    assert run.consume_ids(9) == ["k1"]


def test_a_message_purged_by_id_is_not_counted_or_delivered_and_its_id_is_reusable(run: Runner) -> None:
    run.publish(*"abc")
    run.purge("", "b")
    assert run.counts() == (2, 0, 0)
    run.publish("b")
    assert run.consume_ids(9) == ["a", "c", "b"]
    assert run.redis.exists(run.key("removed", "topic")) == 0


def test_deleting_a_topic_removes_all_its_keys(run: Runner) -> None:
    fill(run)
    run.configure(max_deliveries=3, dedup_ms=60_000)
    before = run.snapshot()
    assert run.purge("topic") == ("topic_in_use", [b"inflight"])
    assert run.snapshot() == before
    assert run.purge("topic", is_forced="1").fields == [11, 0]
    assert run.kinds() == set()


def test_a_large_topic_is_deleted_in_several_calls(run: Runner) -> None:
    for batch in range(3):
        run.publish(*(f"m{batch}-{number}" for number in range(1_000)))
    calls = 0
    more = 1
    while more:
        _, more = run.purge("topic").fields
        calls += 1
    assert calls == 3
    assert run.kinds() == set()


def test_a_thousand_are_removed_at_the_most(run: Runner) -> None:
    for batch in range(2):
        run.publish(*(f"m{batch}-{number}" for number in range(1_000)))
    assert run.purge("ready").fields == [1_000, 1]
    assert run.counts() == (1_000, 0, 0)


def test_deleting_an_unknown_topic_is_refused(run: Runner) -> None:
    assert run.purge("topic").code == "topic_unknown"
    run.configure(max_deliveries=3)
    assert run.purge("topic") == ("ok", [0, 0])
    run.publish("a")
    assert run.purge("topic") == ("ok", [1, 0])
    assert run.purge("topic", is_forced="1").code == "topic_unknown"
    assert run.kinds() == set()


def test_purge_removes_at_most_1000_messages_per_call(run: Runner) -> None:
    run.publish(*(Message(f"m{number}", delay_ms=60_000) for number in range(1_000)))
    run.publish(Message("last", delay_ms=60_001))
    assert [run.purge("delayed").fields for _ in range(2)] == [[1_000, 1], [1, 0]]


def test_a_named_dead_letter_that_was_redriven_meanwhile_stays(run: Runner) -> None:
    run.publish("a", "b")
    for delivery in run.consume(2):
        run.hand_back(delivery.receipt, reason="bad")
    run.kick("dead", "a")
    assert run.purge("dead", "a", "b").fields[0] == 1
    assert run.consume_ids(9) == ["a"]


@pytest.mark.parametrize(
    ("state", "more"), [("ready", {}), ("ready", {"priority": 1}), ("delayed", {"delay_ms": 9_000})]
)
@pytest.mark.slow
def test_a_purge_of_large_messages_stops_after_eight_megabytes(run: Runner, state: str, more: dict[str, int]) -> None:
    names = [f"m{number:02}" for number in range(12)]
    run.publish(*(Message(name, b"1" * 1024 * 1024, **more) for name in names))
    assert run.purge(state).fields == [8, 1]
    assert run.peek_ids(state) == names[8:]
    assert run.purge(state).fields == [4, 0]

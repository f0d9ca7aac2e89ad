"""queue.dead_groups. Which errors are alike: tests/server/http/queue/test_dead_letters.py."""

from tests.lua.runner import Message, Runner


def test_letters_are_grouped_by_reason_too_whatever_their_attributes(run: Runner) -> None:
    run.publish("a", Message("b", key="k", priority=3), "c")
    for delivery in run.consume(3):
        run.hand_back(delivery.receipt, reason="too old" if delivery.id == "c" else "bad", error="no paper")
    total, following, *groups = run.call("queue.dead_groups", "topic", offset=0).fields
    shown = {groups[at + 1]: (groups[at + 2], set(groups[at + 5].split(b"\0"))) for at in range(0, len(groups), 6)}
    assert (total, following, shown) == (3, 3, {b"bad": (b"no paper", {b"a", b"b"}), b"too old": (b"no paper", {b"c"})})
    assert run.call("queue.dead_groups", "topic", offset=3).fields == [3, 3]


def test_page_ends_early_if_its_errors_are_long(run: Runner) -> None:
    run.publish(*(f"m{number}" for number in range(100)))
    for delivery in run.consume(100):
        run.hand_back(delivery.receipt, reason="bad", error=f"{delivery.id} {'a' * 1990}")
    total, following, *_ = run.call("queue.dead_groups", "topic", offset=0).fields
    assert 0 < following < total
    assert run.call("queue.dead_groups", "topic", offset=following).fields[:2] == [100, 100]

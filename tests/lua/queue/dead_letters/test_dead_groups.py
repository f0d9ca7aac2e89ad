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

"""Messages with an ordering key: one at a time, in the order in which they came, whatever happens to them."""

import pytest

from tests.lua.runner import Message, Runner


def keyed(*ids: str, key: str = "k") -> list[Message]:
    return [Message(name, key=key) for name in ids]


@pytest.mark.parametrize("end", ["ack", "bury", "death", "life", "purge"])
def test_every_way_to_end_a_message_unblocks_the_next_of_its_key(run: Runner, end: str) -> None:
    run.configure(max_deliveries=1)
    run.publish(Message("a", key="k", ttl_ms=10_000 if end == "life" else 0), *keyed("b", "c"))
    if end == "purge":
        assert run.purge("", "a").fields == [1, 0]
    elif end == "life":
        run.pass_time(10_001)
        run.process_due()
    else:
        receipt = run.receipt()
        if end == "ack":
            run.ack(receipt)
        else:
            run.hand_back(receipt, reason="bad" if end == "bury" else "")
    assert run.consume_ids(9) == ["b"]


def test_keys_with_a_common_prefix_are_independent(run: Runner) -> None:
    run.publish(*keyed("a1", "a2", key="a"), *keyed("aa1", "aa2", key="aa"), *keyed("x", "y", key="a 1"))
    first = run.consume(9)
    assert [delivery.id for delivery in first] == ["a1", "aa1", "x"]
    run.ack(first[0].receipt)
    run.ack(run.consume(9)[0].receipt)
    assert run.consume_ids(9) == [], "a2 was the last of its key"
    run.ack(first[1].receipt)
    run.ack(first[2].receipt)
    assert run.consume_ids(9) == ["aa2", "y"]


def test_keys_leave_nothing_once_their_messages_are_gone(run: Runner) -> None:
    run.publish(*keyed("a", "b"), *keyed("c", key="other"))
    while batch := run.consume(9, visibility_ms=1_000):
        run.ack(*(delivery.receipt for delivery in batch))
    assert run.kinds() == {"settings", "flow"}
    run.pass_time(1_001)
    run.process_due()
    assert run.kinds() == set()

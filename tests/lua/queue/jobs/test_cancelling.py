"""queue.cancelling."""

from tests.lua.runner import Runner


def test_a_cancelled_delivery_is_listed_until_it_is_nacked_and_leaves_no_keys(run: Runner) -> None:
    run.publish("m")
    receipt = run.receipt()
    run.call("queue.cancel", "topic", id="m")
    assert [run.call("queue.cancelling", "topic", consumer=consumer).fields for consumer in ("c1", "c2")] == [
        [b"m"],
        [],
    ]
    assert run.hand_back(receipt).fields[0] == b"cancelled"
    run.process_due()
    assert run.kinds() == set()

"""queue.running."""

from tests.lua.runner import Message, Runner


def test_deliveries_are_listed_with_their_consumers_until_they_time_out(run: Runner) -> None:
    run.publish("lapsed", "plain", Message("keyed", key="a key"))
    for visibility_ms, consumer in ((60_000, "c"), (600_000, "a 1"), (700_000, "2 b")):
        run.consume(1, visibility_ms, consumer=consumer)
    run.pass_time(60_002)
    shown = run.call("queue.running", "topic").fields
    assert (shown[::4], shown[1::4], shown[2::4]) == ([b"plain", b"keyed"], [b"a 1", b"2 b"], [1, 1])

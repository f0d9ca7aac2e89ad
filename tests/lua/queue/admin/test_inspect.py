"""queue.inspect: the counts of a topic and the age of its next message."""

from tests.lua.runner import Runner


def test_an_unknown_topic_is_empty_and_has_no_age(run: Runner) -> None:
    assert run.call("queue.inspect", "topic") == ("ok", [0, 0, 0, -1, 0, 0, 0, 0, 0, b"", b"", -1])


def test_the_age_is_that_of_the_next_ready_message(run: Runner) -> None:
    run.publish("a")
    record = run.redis.hget(run.key("messages", "topic"), "a") or b""
    aged = str(int(record.split(b" ")[0]) - 5_000).encode() + b" {}"
    run.redis.hset(run.key("messages", "topic"), "a", aged)
    run.publish("b")
    assert 5_000 <= run.call("queue.inspect", "topic").fields[3] < 15_000


def test_the_age_skips_removed_messages(run: Runner) -> None:
    run.publish(*"abc")
    run.purge("", "a", "b")
    assert run.call("queue.inspect", "topic").fields[3] >= 0
    run.publish("a")
    run.purge("", "c")
    assert run.call("queue.inspect", "topic").fields[3] >= 0
    run.purge("", "a")
    assert run.call("queue.inspect", "topic").fields[3] == -1

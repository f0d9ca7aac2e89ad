"""queue.unsubscribe: deletes a subscription and its messages."""

from tests.lua.queue.publishing.fan_out import A, B, fan, payloads, subscribe, unsubscribe
from tests.lua.runner import Message, Runner


def test_unsubscribe_deletes_the_messages_and_the_last_one_makes_the_topic_plain_again(run: Runner) -> None:
    subscribe(run, "a", "b")
    fan(run, Message("m1", b"[1]"))
    run.consume(topic=A)
    before = run.snapshot()
    assert unsubscribe(run, "a") == ("topic_in_use", [b"inflight"])
    assert run.purge("topic", topic=B, is_forced="1") == ("topic_in_use", [b"subscription"])
    assert run.purge("topic", is_forced="1") == ("topic_in_use", [b"subscriptions"])
    assert run.snapshot() == before
    assert unsubscribe(run, "a", "1").code == "ok"
    assert subscribe(run, "a") == [("topic_in_use", [b"leaving"])]
    assert run.purge("topic", topic=A, is_forced="1").fields == [1, 0]
    assert payloads(run) == {b"m1": b"[1]", b"\1m1": b"1"}
    assert unsubscribe(run, "b").code == "ok"
    assert run.purge("topic", topic=B, is_forced="1").fields == [1, 0]
    assert payloads(run) == {}
    assert run.publish("m2").fields == [1]
    assert unsubscribe(run, "a").code == "subscription_unknown"
    assert run.kinds() == {"settings", "messages", "ready"}


def test_the_other_subscriptions_stay(run: Runner) -> None:
    subscribe(run, "a", "b")
    assert unsubscribe(run, "a").code == "ok"
    assert fan(run, "m1", to=("b",)) == ("ok", [1])
    assert run.consume_ids(1, topic=B) == ["m1"]

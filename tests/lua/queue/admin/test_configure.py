"""queue.configure: storing settings, and changes that pending messages forbid. Their effects: test_limits.py."""

import msgspec

from tests.lua.runner import Message, Runner


def settings(run: Runner) -> dict[str, object]:
    packed = run.call("queue.inspect", "topic").fields[9]
    found: dict[str, object] = msgspec.msgpack.decode(packed)
    return found


def test_omitted_settings_are_kept_and_an_empty_value_resets_one(run: Runner) -> None:
    run.configure(max_deliveries=3, backoff_ms=100)
    reply = run.configure(backoff_ms="", concurrency=7)
    assert msgspec.msgpack.decode(reply.fields[0]) == settings(run) == {"max_deliveries": 3, "concurrency": 7}


def test_a_max_length_below_the_current_length_is_refused_without_changes(run: Runner) -> None:
    run.publish(*"abc")
    before = run.snapshot()
    assert run.configure(max_length=2) == ("topic_in_use", [b"max_length"])
    assert run.snapshot() == before
    assert run.configure(max_length=3).code == "ok"


def test_settings_outlast_the_messages(run: Runner) -> None:
    run.configure(max_deliveries=2)
    run.publish("a")
    run.ack(run.receipt(1_000))
    run.pass_time(1_001)
    run.process_due()
    assert settings(run) == {"max_deliveries": 2}


def test_new_settings_apply_to_existing_messages(run: Runner) -> None:
    run.publish("a")
    run.nack(run.receipt())
    run.configure(max_deliveries=2)
    assert run.hand_back(run.receipt()).fields == [b"dead", 0]


def test_raising_key_concurrency_from_one_is_refused_while_keyed_messages_are_pending(run: Runner) -> None:
    run.publish(Message("a", key="k"))
    before = run.snapshot()
    assert run.configure(key_concurrency=2) == ("topic_in_use", [b"key_concurrency"])
    assert run.snapshot() == before
    run.ack(run.receipt())
    assert run.configure(key_concurrency=2).code == "ok"


def test_setting_the_current_key_concurrency_again_is_always_accepted(run: Runner) -> None:
    run.publish(Message("a", key="k"))
    for same in ("", 1, ""):
        assert run.configure(key_concurrency=same, max_deliveries=3).code == "ok"

"""The short form of a call has only the Redis keys that a header names before the group `queue` (see lua/README.md).

Nodes never send it, but other callers may.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import LuaScript
from tests.lua.runner import Message, Runner, deliveries_of

KEYS_OF_SHORT_FORM = {
    "queue.publish": "fence settings messages ready",
    "queue.consume": "fence settings due messages ready inflight",
    "queue.ack": "fence settings messages inflight",
    "queue.ack_consume": "fence settings due messages ready inflight",
}
FOR_THIS_CALL, FOR_ALL_CALLS = 0, 1

Call = Callable[[Runner, str], object]
"""It takes the receipt of a message in flight."""
CALLS: dict[str, Call] = {
    "publish": lambda run, _: run.publish("c"),
    "consume": lambda run, _: run.consume(),
    "ack": lambda run, receipt: run.ack(receipt),
    "ack_consume": lambda run, receipt: run.ack_consume(receipt),
}
CALLS_OFF_THE_FAST_PATH: dict[str, Call] = {
    "publish_to_new_topic": lambda run, _: run.publish("c", topic="new"),
    "publish_with_delay": lambda run, _: run.publish(Message("c", delay_ms=1_000)),
    "consume_with_earlier_timeout": lambda run, _: run.consume(visibility_ms=1_000),
    "consume_retried_by_waiting_consumer": lambda run, _: run.park(request_id="first", fingerprint="same"),
    "ack_consume_with_earlier_timeout": lambda run, receipt: run.ack_consume(receipt, visibility_ms=1_000),
}


class KeysWantedError(Exception):
    """A script replied TOPIC_KEYS_WANTED. The argument is the reply's is_always."""


@contextmanager
def short_form(run: Runner) -> Iterator[None]:
    """Send the calls of the block in short form. The key of the outcome follows if the request has an id."""
    send = run.evalsha

    def send_short(script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        named = KEYS_OF_SHORT_FORM[script.name].split()
        assert [key.name for key in script.keys[: len(named) + 1]] == [*named, "outcome"]
        has_request_id = keys[len(named)] != run.key("outcome")
        reply = send(script, keys[: len(named) + has_request_id], argv)
        if reply[0] == b"topic_keys_wanted":
            raise KeysWantedError(*reply[1:])
        return reply

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(run, "evalsha", send_short)
        yield


@pytest.fixture
def receipt(run: Runner) -> str:
    """The receipt of message `a` in a plain topic, in which `b` is ready."""
    run.publish("a", "b")
    (delivered,) = run.consume(request_id="first", fingerprint="same")
    return delivered.receipt


def test_short_form_publishes_consumes_and_acks_in_a_plain_topic(run: Runner, receipt: str) -> None:
    with short_form(run):
        assert run.publish("c") == ("ok", [1])
        assert run.publish("d", "e") == ("ok", [1, 1])
        assert run.ack(receipt) == ["ok"]
        (single,) = run.consume()
        batch = run.consume(2)
        codes, *fields = run.ack_consume(single.receipt).fields
    assert codes == [b"ok"]
    assert [delivered.id for delivered in (single, *batch, *deliveries_of(fields))] == ["b", "c", "d", "e"]
    assert run.counts() == (0, 0, 3)


def assert_keys_wanted(run: Runner, call: Call, receipt: str, is_always: int) -> None:
    before = run.snapshot()
    with short_form(run), pytest.raises(KeysWantedError) as refusal:
        call(run, receipt)
    assert refusal.value.args == (is_always,)
    assert run.snapshot() == before


@pytest.mark.parametrize("name", CALLS)
def test_short_form_in_a_topic_with_settings_is_always_refused(run: Runner, receipt: str, name: str) -> None:
    run.configure(max_deliveries=5)
    assert_keys_wanted(run, CALLS[name], receipt, FOR_ALL_CALLS)


@pytest.mark.parametrize("name", CALLS_OFF_THE_FAST_PATH)
def test_short_form_off_the_fast_path_is_refused_for_that_call(run: Runner, receipt: str, name: str) -> None:
    assert_keys_wanted(run, CALLS_OFF_THE_FAST_PATH[name], receipt, FOR_THIS_CALL)

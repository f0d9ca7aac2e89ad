"""Random operations on a topic without settings. Clients retry requests."""

from typing import Any, NamedTuple

from hypothesis import strategies as st
from hypothesis.stateful import precondition, rule

from tests.harness.support import RedisServer
from tests.lua.runner import Reply, Runner, deliveries_of
from tests.model.topic_machine import BATCHES, PICKS, TopicMachine

REPEATABLE = ("queue.publish", "queue.consume", "queue.ack_consume", "queue.nack")


class Asked(NamedTuple):
    """A request with a request id, and its first reply."""

    script: str
    args: dict[str, Any]
    reply: Reply


def has_changed_something(script_name: str, fields: list[Any]) -> bool:
    """Only then is the outcome stored for retries."""
    if script_name == "queue.ack_consume":
        return b"ok" in fields[0] or len(fields) > 1
    return bool(fields) or script_name != "queue.consume"


class Repeating(Runner):
    """A runner that gives every second request a request id."""

    def __init__(self, server: RedisServer) -> None:
        self.asked: list[Asked] = []
        self.calls = 0
        super().__init__(server)

    def call(self, script_name: str, name: str, /, **args: Any) -> Reply:
        self.calls += 1
        if script_name not in REPEATABLE or self.calls % 2 or name != "topic":
            return super().call(script_name, name, **args)
        args["request_id"] = f"q{self.calls}"
        reply = super().call(script_name, name, **args)
        if reply.code == "ok" and has_changed_something(script_name, reply.fields):
            self.asked.append(Asked(script_name, args, reply))
        return reply

    def repeat(self, asked: Asked, **changes: Any) -> Reply:
        return super().call(asked.script, "topic", **asked.args, **changes)


class QueueMachine(TopicMachine):
    runner = Repeating
    run: Repeating

    # What would make the topic more than a list.
    configure = move = fail = publish_elsewhere = purge = publish_one = None  # type: ignore[assignment]
    back_off_in_a_busy_key = None  # type: ignore[assignment]

    def mark(self) -> None:
        """The topic has no settings."""

    @rule(batch=BATCHES)
    def publish(self, batch: list[tuple[str, int, int, int, str]]) -> None:
        super().publish([(name, delay, 0, 0, "") for name, delay, *_ in batch])

    @precondition(lambda self: self.run.asked)
    @rule(pick=PICKS, is_reused=st.booleans())
    def repeat(self, pick: int, is_reused: bool) -> None:
        """A client that never received the response retries, or another request reuses the id."""
        asked = self.run.asked[-1 - pick % len(self.run.asked)]
        if is_reused:
            assert self.run.repeat(asked, fingerprint="another").code == "request_id_reused"
            return
        reply = self.run.repeat(asked)
        codes = 1 if asked.script == "queue.ack_consume" else 0
        if asked.script in ("queue.consume", "queue.ack_consume"):
            assert reply.fields[:codes] == asked.reply.fields[:codes]
            first = deliveries_of(asked.reply.fields[codes:])
            assert deliveries_of(reply.fields[codes:]) == [one for one in first if self.verdict(one.receipt)[0] == "ok"]
        else:
            assert reply == asked.reply

"""Calls `queue.import` with messages that have default fields."""

import msgspec

from tests.lua.runner import Reply, Runner

PLAIN = {"data": "1", "state": "ready", "published_ms": 5, "priority": 0, "expires_at": 0, "key": "", "headers": ""}


def imported(run: Runner, *messages: dict, **args) -> Reply:
    packed = msgspec.msgpack.encode([{**PLAIN, "attempts": 1, "consumer": "c", **fields} for fields in messages])
    return run.call("queue.import", "topic", messages=packed, **args)

"""Manages the subscriptions of a topic, and publishes to them."""

from typing import Any

from simpul_server.queue.topics import QUEUE_KEYS
from tests.lua.runner import KEEP_MS, Message, Reply, Runner, as_sent

A, B = "topic\1a", "topic\1b"


def subscribe(run: Runner, *names: str, topic: str = "topic", request_id: str = "") -> list[Reply]:
    given: dict[str, Any] = {"request_id": request_id, "is_forced": 1}
    return [run.call("queue.subscribe", f"{topic}\1{name}", subscription=name, **given) for name in names]


def unsubscribe(run: Runner, name: str, is_forced: str = "", *, topic: str = "topic", request_id: str = "") -> Reply:
    given: dict[str, Any] = {"subscription": name, "is_forced": is_forced}
    return run.call("queue.unsubscribe", f"{topic}\1{name}", request_id=request_id, **given)


def fan(
    run: Runner,
    *messages: Message | str,
    to: tuple[str, ...] = ("a", "b"),
    topic: str = "topic",
    request_id: str = "",
    is_fresh: str = "",
) -> Reply:
    given = {"id": "", "data": b"", "delay_ms": 0, "batch": b"", "options": b"", **as_sent(messages)}
    given |= {"is_fresh": is_fresh, "reserves": "", "lender": ""}
    known = run.keys_of(topic, request_id)
    keys = [known[kind] for kind in ("fence", "settings", "shared", "due", "sessions", "outcome")]
    keys += [run.keys_of(f"{topic}\1{name}", "")[kind] for name in to for kind in QUEUE_KEYS]
    argv = [run.fence, *given.values(), f"of-{request_id}" if request_id else "", KEEP_MS]
    code, *fields = run.evalsha(run.scripts["queue.fan_out"], keys, argv)
    return Reply(code.decode(), fields)


def payloads(run: Runner) -> dict[bytes, bytes]:
    found: dict[bytes, bytes] = run.redis.hgetall(run.key("shared", "topic"))
    return found

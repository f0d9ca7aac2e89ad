"""Groups of operations as a node sends them, on the names of the tests."""

from typing import Any, NamedTuple

from tests.lua.runner import CHANNEL, Message, Reply, Runner, delivery_named

TOPIC_PARTS = (
    *("messages", "ready", "delayed", "inflight", "settings", "urgent", "expiring"),
    *("ordering_queue", "keys_in_flight", "seen", "removed", "waiting_consumers", "flow"),
)
SHARED = ("fence", "versions", "tokens", "due", "sessions", "outcome")


class Operation(NamedTuple):
    """One operation: the kind and name of each of its keys, then the arguments for the script."""

    parts: tuple[tuple[str, str], ...]
    act: str
    asked: str
    """What follows the place of its keys (lua/atomic/apply.lua)."""
    payload: bytes = b""


def check(token: int, owner: str = "", resource: str = "res") -> Operation:
    parts = tuple((kind, resource) for kind in ("hold", "readers", "reader_holds"))
    return Operation(parts, "check", f" {token} {owner}")


def ack(receipt: str, topic: str = "topic") -> Operation:
    named = delivery_named(receipt)
    return Operation(_topic(topic), "ack", f" {named['delivery']} {named['generation']} {named['id']}")


def publish(message: Message | str, topic: str = "topic") -> Operation:
    sent = Message(message) if isinstance(message, str) else message
    numbers = (sent.delay_ms, sent.priority, sent.ttl_ms, len(sent.key), len(sent.headers))
    asked = f" {' '.join(map(str, numbers))} {sent.key}{sent.headers.decode()}{sent.id}"
    return Operation(_topic(topic), "publish", asked, sent.data)


def put(
    key: str, value: bytes = b"1", ttl_ms: int = 0, if_version: int | str = "", tags: tuple[str, ...] = ()
) -> Operation:
    parts = (("entry", key), ("names", ""), *(("tag", tag) for tag in tags))
    return Operation(parts, "put", f" {ttl_ms} {if_version} {len(tags)} {key}", value)


def increment(key: str, by: int = 1, ttl_ms: int = 0, tags: tuple[str, ...] = ()) -> Operation:
    parts = (("entry", key), ("names", ""), *(("tag", tag) for tag in tags))
    return Operation(parts, "increment", f" {ttl_ms} {by} {len(tags)} {key}")


def invalidate(key: str) -> Operation:
    return Operation((("entry", key),), "invalidate", "")


def _topic(name: str) -> tuple[tuple[str, str], ...]:
    return tuple((kind, name) for kind in TOPIC_PARTS)


def apply(run: Runner, *operations: Operation, request_id: str = "", fingerprint: str | None = None) -> Reply:
    known = run.keys_of("", request_id)
    keys = [known[name] for name in SHARED]
    of_request = (f"of-{request_id}" if request_id else "") if fingerprint is None else fingerprint
    argv: list[Any] = [run.fence, CHANNEL, 0, "", of_request, run.keep_ms, run.latest_ms or 0]
    places: dict[tuple[tuple[str, str], ...], int] = {}
    for operation in operations:
        if operation.parts not in places:
            places[operation.parts] = len(keys) + 1
            keys += [run.key(kind, name) for kind, name in operation.parts]
        argv += (f"{operation.act} {places[operation.parts]}" + operation.asked, operation.payload)
    reply = run.evalsha(run.scripts["atomic.apply"], keys, argv)
    return Reply(reply[0].decode(), reply[1:])

"""Stored form of a schedule: its times in one line, then the message."""

from functools import lru_cache

import msgspec

from simpul_server.api.names import encode_name
from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import SCHEDULE_NAME_BYTES_MAX
from simpul_server.queue.fields import MissedTicks
from simpul_server.queue.notes import split_notes
from simpul_server.queue.publishing.coalesce import group_of, with_group
from simpul_server.queue.publishing.outgoing import PublishOptions
from simpul_server.queue.schedules.schedule_times import Times


class Spec(msgspec.Struct, frozen=True, omit_defaults=True):
    """The message that is published, and what happens to missed ticks."""

    missed: MissedTicks
    priority: int
    ttl_ms: int
    key: str
    headers: str
    data: str
    """The payload with its notes (see queue/notes.py)."""
    coalesce: bool = False
    undeclared_since_ms: int = 0
    """Since when workers have had the schedule's task without declaring it (see queue/jobs/undeclared_schedules.py)."""
    checked_ms: int = 0
    """When that was last checked."""


_times_of = msgspec.json.Decoder(Times).decode
_spec_of = msgspec.json.Decoder(Spec).decode
_encode = msgspec.json.Encoder().encode


@lru_cache(maxsize=1)
def _group_of(key: str, stored_data: str) -> str:
    """The missed ticks of a schedule are published together, and have the same group."""
    data, _ = split_notes(stored_data.encode())
    return group_of(key, data)


def parse(stored: bytes) -> tuple[Times, Spec]:
    """Times and message of a stored schedule. Raises ValueError if another release wrote it in a different format."""
    times, _, spec = stored.partition(b"\n")
    return _times_of(times), _spec_of(spec)


def with_spec(stored: bytes, spec: Spec) -> bytes:
    """A stored schedule with the same times and another specification."""
    times, _, _ = stored.partition(b"\n")
    return times + b"\n" + _encode(spec)


def member_of(topic: str, name: str) -> bytes:
    """Key of the schedule in its partition. The separator is safe because names contain no control characters. Raises
    FieldInvalid."""
    encoded = encode_name("name", name)
    if len(encoded) > SCHEDULE_NAME_BYTES_MAX:
        raise FieldInvalid(
            field="name", reason=f"has {len(encoded)} bytes, of a schedule {SCHEDULE_NAME_BYTES_MAX} at most"
        )
    return topic.encode() + b"\0" + encoded


def options_of(spec: Spec, name: str, at: int) -> PublishOptions:
    """Options as for a publish, with headers that name the schedule and the time of the tick."""
    headers = msgspec.json.decode(spec.headers, type=dict[str, str]) if spec.headers else {}
    own = {"schedule": name, "scheduled-ms": str(at)}
    options = PublishOptions(spec.priority, spec.ttl_ms, spec.key, _encode({**headers, **own}).decode())
    if not spec.coalesce:
        return options
    # Without a key, a tick replaces only a tick of the same schedule. No key begins with a control character.
    return with_group(options, _group_of(spec.key or f"\0{name}", spec.data))

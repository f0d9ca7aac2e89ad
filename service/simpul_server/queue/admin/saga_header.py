"""Carries a job's place in its saga through an export (lua/queue/lib/jobs/wind_down.lua).

The export format has it in a header. A publisher may use the same name, so only a JSON object that begins with a field
of `_Saga` counts as the state of a saga.
"""

from typing import Annotated, Any

import msgspec
from msgspec import Meta
from msgspec.structs import replace

from simpul_server.api.names import encode_name
from simpul_server.api.scope import Access
from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import STEPS_MAX
from simpul_server.queue.admin.import_families import may_manage_children, require_managing_children
from simpul_server.queue.jobs.wind_down import Group, wind_down_of

SAGA_HEADER = "simpul-saga"


class _Marks(msgspec.Struct, omit_defaults=True):
    in_saga: bool = False
    is_undone: bool = False
    has_dead_descendants: bool = False
    is_awaited: bool = False
    is_superseded: bool = False


class _WindDown(msgspec.Struct, forbid_unknown_fields=True):
    id: str
    """Of the job that has ended."""
    groups: Annotated[list[Group], Meta(max_length=2 * STEPS_MAX)]
    """The job's own topic has an empty name, because an import may rename it. Jobs of one id share a wind-down."""
    undoes: bool
    supersedes: bool
    key: str


class _Saga(_Marks, forbid_unknown_fields=True):
    wind_down: _WindDown | None = None
    concurrent_waits: bool = False
    """Repeats the journal's field, which the exports of clients before 0.9.0 lack."""
    published_header: str | None = None
    """The publisher's header of the same name."""


_SAGA_PREFIXES = tuple(f'{{"{name}":' for name in _Saga.__struct_fields__)


def with_saga_header(
    headers: dict[str, str] | None,
    topic: str,
    packed_job: bytes,
    ended_id: str,
    packed_wind_down: bytes,
    *,
    concurrent_waits: bool = False,
) -> dict[str, str] | None:
    """A publisher's header of this name is wrapped if it is in the way, or if an import would trust it."""
    marks = msgspec.msgpack.decode(packed_job, type=_Marks) if packed_job else _Marks()
    saga = _Saga(**msgspec.structs.asdict(marks), concurrent_waits=concurrent_waits)
    if packed_job and packed_wind_down:
        stored = wind_down_of(packed_wind_down)
        groups = [replace(group, topic="") if group.topic == topic else group for group in stored.groups]
        saga.wind_down = _WindDown(ended_id, groups, stored.undoes, stored.supersedes, stored.key)
    published = headers.get(SAGA_HEADER) if headers else None
    if saga == _Saga() and not (published or "").startswith(_SAGA_PREFIXES):
        return headers
    saga.published_header = published
    return {**(headers or {}), SAGA_HEADER: msgspec.json.encode(saga).decode()}


def take_saga(field: str, headers: dict[str, str]) -> _Saga | None:
    """Removes the state of a saga from the headers, and leaves them as they were published. Raises FieldInvalid."""
    if not headers.get(SAGA_HEADER, "").startswith(_SAGA_PREFIXES):
        return None
    try:
        saga = msgspec.json.decode(headers.pop(SAGA_HEADER), type=_Saga)
    except (ValueError, RecursionError) as error:
        raise FieldInvalid(field=field, reason=f"is damaged: {error}") from None
    if saga.published_header is not None:
        headers[SAGA_HEADER] = saga.published_header
        saga.published_header = None
    return None if saga == _Saga() else saga


def restore_saga(field: str, saga: _Saga, topic: str, access: Access, stored: dict[str, Any]) -> None:
    """Adds the state of a saga to a message for queue.import. Raises FieldInvalid, and what `access` raises."""
    job = stored.get("job", {}) | msgspec.to_builtins(replace(saga, wind_down=None, concurrent_waits=False))
    stored["job"] = job or {"has_cleanups": False}  # Lua would pack an empty table as an array
    if saga.wind_down:
        stored["wind_down"] = _checked(field, saga.wind_down, topic, access)


def _checked(field: str, wind_down: _WindDown, topic: str, access: Access) -> _WindDown:
    """Access is treated as for the steps of a journal."""
    encode_name(field, wind_down.id)
    if wind_down.key:
        encode_name(field, wind_down.key)
    for group in wind_down.groups:
        group.topic = group.topic or topic
        encode_name(field, group.topic)
        if group.step:
            encode_name(field, group.step)
            require_managing_children(access, topic, group.topic)
    reachable = [group for group in wind_down.groups if may_manage_children(access, topic, group.topic)]
    return replace(wind_down, groups=reachable)

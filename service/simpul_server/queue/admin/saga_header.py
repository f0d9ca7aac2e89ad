"""Carries a job's place in its saga through an export (lua/queue/lib/jobs/wind_down.lua).

It is a header, because the clients of all releases keep headers, and drop fields that they do not know.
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


def with_saga_header(
    headers: dict[str, str] | None, topic: str, packed_job: bytes, ended_id: str, packed_wind_down: bytes
) -> dict[str, str] | None:
    """A publisher's header of this name is dropped, because an import would trust it."""
    if headers:
        headers.pop(SAGA_HEADER, None)
    if not packed_job:
        return headers
    saga = _Saga(**msgspec.structs.asdict(msgspec.msgpack.decode(packed_job, type=_Marks)))
    if packed_wind_down:
        stored = wind_down_of(packed_wind_down)
        groups = [replace(group, topic="") if group.topic == topic else group for group in stored.groups]
        saga.wind_down = _WindDown(ended_id, groups, stored.undoes, stored.supersedes, stored.key)
    return headers if saga == _Saga() else {**(headers or {}), SAGA_HEADER: msgspec.json.encode(saga).decode()}


def restore_saga(field: str, header: str, topic: str, access: Access, stored: dict[str, Any]) -> None:
    """Adds the contents of the header to a message for queue.import. Raises FieldInvalid, and what `access` raises."""
    try:
        saga = msgspec.json.decode(header, type=_Saga)
    except (ValueError, RecursionError) as error:
        raise FieldInvalid(field=field, reason=f"is damaged: {error}") from None
    job = stored.get("job", {}) | msgspec.to_builtins(replace(saga, wind_down=None))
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

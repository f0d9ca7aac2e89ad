"""The schedules of a topic, page by page."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.limits import NAME_BYTES_MAX, SCHEDULES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, MissedTicks
from simpul_server.queue.notes import split_notes
from simpul_server.queue.schedules.schedule_spec import parse
from simpul_server.store.scripts.script_call import Script

SCHEDULES = Script("queue.schedules")


class ListSchedulesRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the schedules."""

    topic: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = TOPIC_DEFAULT
    """Topic whose schedules to list."""
    limit: Annotated[int, Meta(ge=1, le=SCHEDULES_MAX)] = SCHEDULES_MAX
    """Largest number of schedules in a page."""
    after: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Value of `next` in the previous page."""


class Schedule(msgspec.Struct, omit_defaults=True):
    """A schedule in a list. Fields that were not given are left out."""

    name: str
    next_ms: int | None
    """The next tick, in milliseconds since 1970; null while the schedule is paused."""
    missed: MissedTicks
    """What happens to ticks that could not be published on time."""
    data: msgspec.Raw
    """The message."""
    cron: str = ""
    every_ms: int = 0
    time_zone: str = "UTC"
    starts_at_ms: int = 0
    ends_at_ms: int = 0
    priority: int = 0
    ttl_ms: int = 0
    """Milliseconds after which a message of the schedule is removed and no longer delivered."""
    key: str = ""
    headers: msgspec.Raw | None = None
    coalesce: bool = False
    """Whether a tick replaces the undelivered message of an earlier tick."""
    notes: msgspec.Raw | msgspec.UnsetType = msgspec.UNSET


class SchedulePage(msgspec.Struct):
    """One page of the schedules of a topic."""

    topic: str
    schedules: list[Schedule]
    """Schedules of this page."""
    next: str | None
    """Value of `after` for the next page; null on the last page."""


@read(
    "/schedules",
    name="listSchedules",
    needs=(Need("queue:read", "topic"),),
    example=SchedulePage(
        "t", [Schedule("nightly", 1_763_953_200_000, "once", msgspec.Raw(b'{"job":"report"}'), "0 3 * * *")], None
    ),
)
async def list_schedules(queues: QueueContext, request: ListSchedulesRequest) -> SchedulePage:
    """The schedules of a topic, page by page."""
    topic, after, limit = request.topic or TOPIC_DEFAULT, request.after, request.limit
    partition = queues.topics.get(topic).partition
    reply = await queues.scripts.call(SCHEDULES, partition, topic=topic, after=after, limit=limit)
    shown = [listed(stored.name, stored.next_at, stored.spec) for stored in reply.schedules]
    return SchedulePage(topic, shown, shown[-1].name if len(shown) == limit else None)


def listed(name: str, next_at: int, packed: bytes) -> Schedule:
    """A schedule in the form in which the API lists it. `packed` is the form in which scripts return it."""
    times, spec = parse(packed)
    data, notes = split_notes(spec.data.encode())
    return Schedule(
        name=name,
        next_ms=next_at or None,
        missed=spec.missed,
        data=data,
        **msgspec.structs.asdict(times),
        priority=spec.priority,
        ttl_ms=spec.ttl_ms,
        key=spec.key,
        headers=msgspec.Raw(spec.headers.encode()) if spec.headers else None,
        coalesce=spec.coalesce,
        notes=notes,
    )

"""The next scheduled messages of all topics."""

import asyncio
from contextlib import suppress
from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.caller import Caller
from simpul_server.api.read import read
from simpul_server.api.scope import NeedOfList
from simpul_server.limits import SCHEDULES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.schedules.list_schedules import Schedule, listed
from simpul_server.store.scripts.script_call import Script

NEXT_SCHEDULES = Script("queue.next_schedules")


class NextSchedulesRequest(msgspec.Struct, forbid_unknown_fields=True):
    """How many schedules to show."""

    limit: Annotated[int, Meta(ge=1, le=SCHEDULES_MAX)] = SCHEDULES_MAX
    """Largest number of schedules."""


class PlannedSchedule(msgspec.Struct):
    """A schedule and its topic."""

    topic: str
    """Topic to which it publishes."""
    schedule: Schedule
    """The schedule."""


class NextSchedules(msgspec.Struct):
    """The schedules whose next message comes soonest."""

    schedules: list[PlannedSchedule]
    """Schedules that the API key may see, the next one first. Paused ones come last."""
    more: bool
    """Whether there may be more. `GET /schedules` lists all schedules of one topic."""


@read(
    "/schedules/next",
    name="listNextSchedules",
    needs=(NeedOfList("queue:read"),),
    example=NextSchedules(
        [PlannedSchedule("t", Schedule("nightly", 1_763_953_200_000, "once", msgspec.Raw(b"1"), "0 3 * * *"))], False
    ),
)
async def next_schedules(queues: QueueContext, request: NextSchedulesRequest, caller: Caller) -> NextSchedules:
    """List the schedules of all topics, the next one first."""
    limit, partitions = request.limit, queues.partitions
    replies = await asyncio.gather(
        *(queues.scripts.call(NEXT_SCHEDULES, partition, limit=limit) for partition in partitions)
    )
    found = []
    for reply in replies:
        for stored in reply.schedules:
            topic, _, name = stored.member.decode().partition("\0")
            if caller.access.allows("queue:read", topic):
                with suppress(ValueError):  # a newer release wrote it, and the nodes of that release show it
                    found.append(PlannedSchedule(topic, listed(name, stored.next_at, stored.spec)))
    found.sort(
        key=lambda planned: (
            planned.schedule.next_ms is None,
            planned.schedule.next_ms,
            planned.topic,
            planned.schedule.name,
        )
    )
    return NextSchedules(found[:limit], len(found) > limit or any(len(reply.schedules) == limit for reply in replies))

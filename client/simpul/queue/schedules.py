"""Schedules: messages that the cluster publishes repeatedly, at given times."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any, Literal, NamedTuple

import msgspec

from simpul import api_types
from simpul.api_types import Scheduled, ScheduleRequest, Unscheduled, UnscheduleRequest
from simpul.common.moment import moment
from simpul.common.payload import decode, encode
from simpul.common.seconds import to_ms
from simpul.errors import FieldInvalid, ScopeMissing
from simpul.queue.cron import normalised
from simpul.transport.call import Call, Steps, call, read
from simpul.transport.request_id import new_request_id

Missed = Literal["once", "skip", "all"]
_IS_OVER = "is over before the first tick"
"""The reason with which a node refuses the end of a schedule that has no time left. Other reasons are mistakes."""
_log = logging.getLogger("simpul")


class Schedule(NamedTuple):
    """A schedule of a topic, which publishes a message repeatedly."""

    name: str
    data: Any
    next_at: datetime | None
    """When the message is next published, in UTC; None while the schedule is paused."""
    cron: str | None
    every: float | None
    """Seconds between two messages, instead of `cron`."""
    time_zone: str
    """The time zone of `cron`."""
    missed: Missed
    """What is published later if messages could not be published in time."""


def request(
    topic: str,
    name: str,
    data: Any,
    *,
    cron: str | None,
    every: float | None,
    time_zone: str | None,
    starts_at: datetime | float | None,
    ends_at: datetime | float | None,
    missed: Missed | None,
    paused: bool,
    key: str | None,
    priority: int,
    ttl: float | None,
    headers: Mapping[str, str] | None,
) -> ScheduleRequest:
    return ScheduleRequest(
        topic=topic,
        name=name,
        data=msgspec.Raw(encode(data)),
        cron=cron,
        every_ms=None if every is None else to_ms(every),
        time_zone=time_zone,
        starts_at_ms=_since_1970("starts_at", starts_at),
        ends_at_ms=_since_1970("ends_at", ends_at),
        missed=missed,
        paused=paused or None,
        key=key,
        priority=priority or None,
        ttl_ms=None if ttl is None else to_ms(ttl),
        headers=None if headers is None else dict(headers),
        request_id=new_request_id(),
    )


def declare(topic: str, asked: ScheduleRequest) -> Steps[list[datetime]]:
    """Creates or changes a schedule, and returns its next times. If no time is left before its end, it is removed
    instead: programs name their schedules whenever they start, also long after the end.
    """
    try:
        reply = yield call(asked)
    except FieldInvalid as error:
        # The cluster decides whether the schedule is over, because the clock of this program may be wrong.
        if error.fields.get("reason") != _IS_OVER:
            raise
        yield from _end(topic, asked)
        end = _in_utc(asked.ends_at_ms or 0)
        _log.warning("The schedule %s of %s publishes nothing more before its end, %s.", asked.name, topic, end)
        return []
    return [_in_utc(one) for one in msgspec.json.decode(reply.body, type=Scheduled).next_ms]


def restore(topic: str, asked: ScheduleRequest) -> Steps[bool]:
    """Creates a schedule again, unless there is one of this name or its time is over. Returns whether it did."""
    planned = yield from stored(topic)
    if any(one.name == asked.name for one in planned):
        return False
    try:
        yield call(msgspec.structs.replace(asked, request_id=new_request_id()))
    except FieldInvalid as error:
        if error.fields.get("reason") != _IS_OVER:
            raise
        return False
    return True


def _end(topic: str, over: ScheduleRequest) -> Steps[None]:
    """Removes a schedule that is over, unless it is stored with the same times. Then its last message may not be
    published yet, for example because the topic is full, and the cluster removes it afterwards. A program
    that may not read the schedules cannot compare the times, and removes it at once.
    """
    with suppress(ScopeMissing):
        for one in (yield from stored(topic)):
            if one.name == over.name and _times_of(one) == _times_of(over):
                return
    yield unschedule(topic, over.name)


def _times_of(one: ScheduleRequest | api_types.Schedule) -> tuple[object, ...]:
    """Everything that decides when a schedule publishes, in the form in which a node stores it."""
    zone = (one.time_zone or "UTC").lower()
    return normalised(one.cron or ""), one.every_ms, zone, one.starts_at_ms or 0, one.ends_at_ms


def _since_1970(field: str, at: datetime | float | None) -> int | None:
    return None if at is None else to_ms(moment(field, at).timestamp())


def unschedule(topic: str, name: str) -> Call:
    return call(UnscheduleRequest(topic=topic, name=name, request_id=new_request_id()))


def was_there(body: bytes) -> bool:
    return msgspec.json.decode(body, type=Unscheduled).unscheduled


def listed(topic: str, kind: Any) -> Steps[list[Schedule]]:
    return [_shown(one, kind) for one in (yield from stored(topic))]


def stored(topic: str) -> Steps[list[api_types.Schedule]]:
    found, after = list[api_types.Schedule](), None
    while True:
        page = msgspec.json.decode(
            (yield read("/schedules", topic=topic, after=after)).body, type=api_types.SchedulePage
        )
        found += page.schedules
        after = page.next
        if after is None:
            return found


def _shown(one: api_types.Schedule, kind: Any) -> Schedule:
    return Schedule(
        name=one.name,
        data=decode(one.data, kind),
        next_at=None if one.next_ms is None else _in_utc(one.next_ms),
        cron=one.cron or None,
        every=one.every_ms / 1000 if one.every_ms else None,
        time_zone=one.time_zone or "UTC",
        missed=one.missed,  # type: ignore[arg-type] # a newer node may know more
    )


def _in_utc(time_ms: int) -> datetime:
    return datetime.fromtimestamp(time_ms / 1000, UTC)

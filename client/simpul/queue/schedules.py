"""Schedules: messages that the cluster publishes repeatedly, at given times."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime, tzinfo
from enum import Enum
from typing import Any, Literal, NamedTuple, get_args

import msgspec

from simpul import api_types
from simpul.api_types import Scheduled, ScheduleRequest, Unscheduled, UnscheduleRequest
from simpul.common.moment import moment
from simpul.common.payload.unfit_items import raising_item, value_or_error
from simpul.common.payload.values import json_of, notes_of
from simpul.common.seconds import to_ms
from simpul.common.warn_once import warn_once
from simpul.errors import FieldInvalid, ScopeMissing
from simpul.queue.cron import normalised, refuse_oversized_step
from simpul.transport.call import Call, Flow, call, read
from simpul.transport.non_finite import require_finite
from simpul.transport.request_id import new_request_id

Missed = Literal["once", "skip", "all"]
_IS_OVER = "is over before the first tick"
"""The reason with which a node rejects a schedule that has no tick left. Other reasons are the caller's errors."""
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


class _UnfitSchedule(Schedule):
    data = raising_item(1)


def _zone_name(zone: str | tzinfo | None) -> str | None:
    if not isinstance(zone, tzinfo):
        return zone
    name = "UTC" if zone == UTC else getattr(zone, "key", None) or getattr(zone, "zone", None)  # zoneinfo, pytz
    if not isinstance(name, str):
        raise TypeError(f'time_zone: {zone!r} has no name. Pass a ZoneInfo, or a name such as "Europe/Berlin"')
    return name


def _missed_policy(missed: object) -> str:
    """Takes what nodes take: any case, and members of enumerations."""
    text = missed.value if isinstance(missed, Enum) else missed
    if not isinstance(text, str) or text.lower() not in get_args(Missed):
        raise ValueError(f'missed: {missed!r} is not "once", "skip" or "all"')
    return text.lower()


def of_task(
    cron: str | None, every: float | None, time_zone: str | tzinfo | None, missed: Missed | None, *, coalesce: bool
) -> dict[str, Any]:
    """The arguments of `request` for the schedule of a task; empty if it has none. Nodes check the rest."""
    if cron is not None and every is not None:
        raise TypeError("Give `cron` or `every`, not both")
    if time_zone is not None and cron is None:
        raise TypeError("`time_zone` applies only to `cron`")
    time_zone = _zone_name(time_zone)
    for name, text in {"cron": cron, "time_zone": time_zone}.items():
        if not isinstance(text, str | None):
            raise TypeError(f"{name}: {text!r} is not a string")
    refuse_oversized_step(cron)
    if every is not None and to_ms(every) <= 0:
        raise ValueError(f"every: {every:g} is not above 0 seconds")
    options = {"missed": None if missed is None else _missed_policy(missed), "coalesce": coalesce or None}
    for name, option in options.items():
        if option and cron is None and every is None:
            raise TypeError(f"`{name}` applies only to the jobs of `cron` or `every`")
    given = {"cron": cron, "every": every, "time_zone": time_zone, **options}
    return {name: value for name, value in given.items() if value is not None}


def request(
    topic: str,
    name: str,
    data: Any,
    *,
    cron: str | None = None,
    every: float | None = None,
    time_zone: str | tzinfo | None = None,
    starts_at: datetime | float | None = None,
    ends_at: datetime | float | None = None,
    missed: Missed | None = None,
    paused: bool = False,
    key: str | None = None,
    priority: int = 0,
    ttl: float | None = None,
    headers: Mapping[str, str] | None = None,
    coalesce: bool = False,
) -> ScheduleRequest:
    require_finite("priority", priority)
    refuse_oversized_step(cron)
    return ScheduleRequest(
        topic=topic,
        name=name,
        data=msgspec.Raw(json_of(data)),
        notes=notes_of(data),
        cron=cron,
        every_ms=None if every is None else to_ms(every),
        time_zone=_zone_name(time_zone),
        starts_at_ms=_since_1970("starts_at", starts_at),
        ends_at_ms=_since_1970("ends_at", ends_at),
        missed=missed,
        paused=paused or None,
        key=key,
        priority=priority or None,
        ttl_ms=None if ttl is None else to_ms(ttl),
        headers=None if headers is None else dict(headers),
        coalesce=coalesce or None,
        request_id=new_request_id(),
    )


def declare(topic: str, schedule: ScheduleRequest) -> Flow[list[datetime]]:
    """Creates or changes a schedule, and returns its next times. If no time is left before its end, it is removed
    instead: programs name their schedules whenever they start, also long after the end.
    """
    try:
        reply = yield call(schedule)
    except FieldInvalid as error:
        # The cluster decides whether the schedule is over, because the clock of this program may be wrong.
        if error.fields.get("reason") != _IS_OVER:
            raise
        yield from _end(topic, schedule)
        end = _in_utc(schedule.ends_at_ms or 0)
        text = (
            "The schedule %s of %s publishes nothing more before its end, %s. Correct ends_at, or remove this call if "
            "the schedule has ended as planned."
        )
        _log.warning(text, schedule.name, topic, end)
        return []
    scheduled = msgspec.json.decode(reply.body, type=Scheduled)
    if scheduled.warning:
        subject = (schedule.name, topic, scheduled.warning)
        warn_once(subject, "The schedule %s of %s: %s", *subject)
    return [_in_utc(time_ms) for time_ms in scheduled.next_ms]


def restore(topic: str, schedule: ScheduleRequest) -> Flow[bool]:
    """Creates a schedule again, unless there is one of this name or its time is over. Returns whether it did."""
    planned = yield from stored(topic)
    if any(existing.name == schedule.name for existing in planned):
        return False
    try:
        yield call(msgspec.structs.replace(schedule, request_id=new_request_id()))
    except FieldInvalid as error:
        if error.fields.get("reason") != _IS_OVER:
            raise
        return False
    return True


def _end(topic: str, over: ScheduleRequest) -> Flow[None]:
    """Removes a schedule that is over, unless it is stored with the same times. Then its last message may not be
    published yet, for example because the topic is full, and the cluster removes it afterwards. A program
    that may not read the schedules cannot compare the times, and removes it at once.
    """
    with suppress(ScopeMissing):
        for existing in (yield from stored(topic)):
            if existing.name == over.name and _times_of(existing) == _times_of(over):
                return
    yield unschedule(topic, over.name)


def _times_of(schedule: ScheduleRequest | api_types.Schedule) -> tuple[object, ...]:
    """Everything that decides when a schedule publishes, in the form in which a node stores it."""
    zone = (schedule.time_zone or "UTC").lower()
    return normalised(schedule.cron or ""), schedule.every_ms, zone, schedule.starts_at_ms or 0, schedule.ends_at_ms


def _since_1970(field: str, at: datetime | float | None) -> int | None:
    return None if at is None else to_ms(moment(field, at).timestamp())


def unschedule(topic: str, name: str) -> Call:
    return call(UnscheduleRequest(topic=topic, name=name, request_id=new_request_id()))


def was_there(body: bytes) -> bool:
    return msgspec.json.decode(body, type=Unscheduled).unscheduled


def listed(topic: str, kind: Any) -> Flow[list[Schedule]]:
    return [_shown(schedule, kind) for schedule in (yield from stored(topic))]


def stored(topic: str) -> Flow[list[api_types.Schedule]]:
    found, after = list[api_types.Schedule](), None
    while True:
        page = msgspec.json.decode(
            (yield read("/schedules", topic=topic, after=after)).body, type=api_types.SchedulePage
        )
        found += page.schedules
        after = page.next
        if after is None:
            return found


def _shown(schedule: api_types.Schedule, kind: Any) -> Schedule:
    data = value_or_error(schedule.data, kind)
    record = _UnfitSchedule if isinstance(data, Exception) else Schedule
    return record(
        name=schedule.name,
        data=data,
        next_at=None if schedule.next_ms is None else _in_utc(schedule.next_ms),
        cron=schedule.cron or None,
        every=schedule.every_ms / 1000 if schedule.every_ms else None,
        time_zone=schedule.time_zone or "UTC",
        missed=schedule.missed,  # type: ignore[arg-type] # a newer node may know more
    )


def _in_utc(time_ms: int) -> datetime:
    return datetime.fromtimestamp(time_ms / 1000, UTC)

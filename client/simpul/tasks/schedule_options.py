"""Compares the options of a stored schedule with those that a task of the same name declares."""

from __future__ import annotations

import logging

from simpul.api_types import Schedule, ScheduleRequest
from simpul.common.output.shell_command import shell_command
from simpul.common.payload import decode
from simpul.common.warn_once import warn_once
from simpul.tasks.functions import TaskCall, decode_task_call

TASK_MARK = {"declared-by": "task"}
"""The header that distinguishes the schedules of tasks from those of `Topic.schedule`."""
_log = logging.getLogger("simpul")


def is_declared_by_task(stored: Schedule) -> bool:
    return TASK_MARK.items() <= _headers_of(stored).items()


def warn_of_erased_options(replaced: Schedule, declared: ScheduleRequest) -> None:
    """Logs the options that a task has erased, except those that an earlier version of the task has declared."""
    erased = []
    if not is_declared_by_task(replaced):
        erased += _task_options_missing(replaced, declared)
        if _headers_of(replaced).keys() - set(declared.headers or ()):
            erased.append("its headers")
    erased += _options_that_no_task_has(replaced)
    if erased:
        _log.warning(
            "The schedule %r of %r has lost %s, because the task of that name replaces it whenever a worker starts. "
            "Give `coalesce` and `missed` to the task's decorator. For other options, remove `cron` or `every` from "
            "the decorator, and use only topic.schedule().",
            declared.name,
            declared.topic,
            ", ".join(erased),
        )


def warn_of_ended_pause(replaced: Schedule, topic: str) -> None:
    """Logs that a starting worker has resumed a schedule. A call of `Topic.schedule` may mean to, so it never warns."""
    if replaced.next_ms is None:
        _log.warning(
            "The schedule %r of %r was paused, and publishes again because the task of that name replaces it whenever "
            "a worker starts. To keep it paused, remove `cron` or `every` from the decorator. Or pause the whole "
            "topic: %s",
            replaced.name,
            topic,
            shell_command("simpul queue pause", topic),
        )


def warn_of_missing_options(stored: Schedule, declared: ScheduleRequest) -> None:
    if missing := _task_options_missing(declared, stored):
        subject = (declared.name, declared.topic, ", ".join(missing))
        warn_once(
            subject,
            "The schedule %r of %r lacks %s, which this worker's task declares. A call of topic.schedule() or a worker "
            "of another release has replaced it. Restart a worker that declares the right options.",
            *subject,
        )


def _task_options_missing(chosen: Schedule | ScheduleRequest, actual: Schedule | ScheduleRequest) -> list[str]:
    missing = []
    if chosen.coalesce and not actual.coalesce:
        missing.append("coalesce=True")
    if chosen.missed not in (None, "once", actual.missed):
        missing.append(f"missed={chosen.missed!r}")
    return missing


def _options_that_no_task_has(stored: Schedule) -> list[str]:
    options = {
        "key": stored.key,
        "priority": stored.priority,
        "ttl": stored.ttl_ms,
        "starts_at": stored.starts_at_ms,
        "ends_at": stored.ends_at_ms,
        "data": not _is_call_without_arguments(stored),
    }
    return [f"its {name}" for name, value in options.items() if value]


def _is_call_without_arguments(stored: Schedule) -> bool:
    try:
        return decode_task_call(stored.data) == TaskCall(stored.name)
    except ValueError:
        return False


def _headers_of(stored: Schedule) -> dict[str, str]:
    return dict(decode(stored.headers)) if stored.headers else {}

"""Compares the options of a stored schedule with those that a task of the same name declares."""

from __future__ import annotations

import msgspec

from simpul.api_types import Schedule, ScheduleRequest
from simpul.common.arguments.function_checks import signature_of
from simpul.common.payload import decode
from simpul.common.warn_once import warn_once
from simpul.tasks.functions import TaskFunction, decode_task_call
from simpul.tasks.task_mark import TASK_MARK, has_task_mark


def with_stored_options(declared: ScheduleRequest, stored: Schedule, task: TaskFunction) -> ScheduleRequest:
    """Adds what `Topic.schedule` or an operator has set, so that a starting worker changes only what its task declares.

    A schedule that keeps such a header, `coalesce` or `missed` gets no `TASK_MARK`. With the mark, the next worker
    would take them for options that an earlier version of the task has declared, and remove them.
    """
    request = msgspec.structs.replace(
        declared,
        paused=stored.next_ms is None or None,
        key=stored.key,
        priority=stored.priority,
        ttl_ms=stored.ttl_ms,
        starts_at_ms=stored.starts_at_ms,
        ends_at_ms=stored.ends_at_ms,
    )
    if _has_arguments_for(stored, task):
        request.data, request.notes = stored.data, stored.notes
    headers = {name: text for name, text in (declared.headers or {}).items() if name not in TASK_MARK}
    has_own_headers = bool(_headers_of(stored).keys() - headers.keys())
    if not has_task_mark(_headers_of(stored)) and (has_own_headers or _task_options_missing(stored, declared)):
        request.headers = _headers_of(stored) | headers or None
        request.coalesce = declared.coalesce or stored.coalesce
        request.missed = declared.missed or stored.missed
    return request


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


def _has_arguments_for(stored: Schedule, task: TaskFunction) -> bool:
    try:
        stored_call = decode_task_call(stored.data)
        signature_of(task.function).bind(*stored_call.args, **stored_call.kwargs)
    except (ValueError, TypeError):
        return False
    return stored_call.task == task.name and bool(stored_call.args or stored_call.kwargs)


def _headers_of(stored: Schedule) -> dict[str, str]:
    return dict(decode(stored.headers)) if stored.headers else {}

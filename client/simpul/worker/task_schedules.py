"""The schedules that tasks declare with `cron` or `every`. Each has its task's name, and workers send them."""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import NamedTuple, TypeVar

from simpul import api_types
from simpul.common.clock import steady_s
from simpul.common.output.shell_command import shell_command
from simpul.error import SimpulError
from simpul.queue import schedules
from simpul.queue.cron import normalised
from simpul.tasks.functions import TaskCall, TaskFunction, TaskTable, decode_task_call
from simpul.tasks.schedule_options import warn_of_missing_options, with_stored_options
from simpul.tasks.task_mark import TASK_MARK
from simpul.transport.call import Flow
from simpul.transport.flow_driver import Sleep
from simpul.worker.registration import RegisteredWorker

_Result = TypeVar("_Result")
_RETRY_S = 2.0
_COMPARE_EVERY_S = 30.0
_ABSENT_S = 540.0
"""Somewhat less than the time after which the cluster removes a schedule that no live worker declares."""
_log = logging.getLogger("simpul")


class _Mismatch(NamedTuple):
    """The times of a schedule on the cluster and in this worker, as texts."""

    stored: str
    declared: str


def scheduled_tasks(worker: RegisteredWorker) -> list[TaskFunction]:
    tasks = worker.handler.tasks.values() if isinstance(worker.handler, TaskTable) else ()
    return [task for task in tasks if task.schedule]


def maintain(worker: RegisteredWorker) -> Flow[None]:
    """Declares the schedules of a worker, and then watches them. No error stops the worker."""
    tasks = scheduled_tasks(worker)
    mismatches = yield from _declare_all(worker, tasks)
    try:
        yield from _retry(partial(warn_of_leftovers, worker))
    except SimpulError as error:
        _log.debug("The schedules of %r are not checked: %s", worker.topic.name, error)
    if tasks:
        yield from _watch(worker, tasks, mismatches)


def _declare_all(worker: RegisteredWorker, tasks: list[TaskFunction]) -> Flow[dict[str, _Mismatch]]:
    """Returns the mismatches that remain because a declaration has failed."""
    topic = worker.topic.name
    stored = yield from _stored_by_name(worker)
    mismatches = _find_mismatches(worker, stored)
    for task in tasks:
        try:
            yield from _retry(partial(declare, worker, task, stored.get(task.name)))
        except Exception as error:
            is_from_hook = not isinstance(error, SimpulError)
            _log.error("The schedule %r of %r is not declared: %s", task.name, topic, error, exc_info=is_from_hook)
        else:
            if mismatch := mismatches.pop(task.name, None):
                text = (
                    "The schedule %r of %r has other times now, for all programs: %s (was %s). If this worker's code "
                    "is outdated, restart a worker that declares the right times."
                )
                _log.warning(text, task.name, topic, mismatch.declared, mismatch.stored)
    return mismatches


def _watch(worker: RegisteredWorker, tasks: list[TaskFunction], reported: dict[str, _Mismatch]) -> Flow[None]:
    """Only warns of changes, because the workers of two releases would overwrite each other for ever."""
    topic = worker.topic.name
    stored = yield from _stored_by_name(worker)
    while True:
        earlier, read_at = stored, steady_s()
        yield Sleep(_COMPARE_EVERY_S)
        stored = yield from _stored_by_name(worker)
        if steady_s() - read_at >= _ABSENT_S:
            yield from _restore(worker, [task for task in tasks if task.name in earlier.keys() - stored.keys()])
        for task in tasks:
            if task.name in stored:
                warn_of_missing_options(stored[task.name], schedules.request(topic, task.name, None, **task.schedule))
        mismatches = _find_mismatches(worker, stored)
        for name, mismatch in mismatches.items() - reported.items():
            _log.warning(
                "The schedule %r of %r publishes at other times: %s, but this worker declares %s. Another program has "
                "changed it, such as a worker of another release. Restart a worker that declares the right times. To "
                "keep the change, declare the new times here.",
                name,
                topic,
                mismatch.stored,
                mismatch.declared,
            )
        reported = mismatches


def _restore(worker: RegisteredWorker, removed: list[TaskFunction]) -> Flow[None]:
    """For a worker that was frozen or cut off, so that the cluster no longer counted its declarations."""
    for task in removed:
        _log.warning(
            "The schedule %r of %r was removed while this worker was unreachable.", task.name, worker.topic.name
        )
    if removed:
        yield from _declare_all(worker, removed)


def _retry(flow: Callable[[], Flow[_Result]]) -> Flow[_Result]:
    """Outlasts an outage, because a worker may start before the cluster."""
    while True:
        try:
            return (yield from flow())
        except SimpulError as error:
            if error.retry == "no":
                raise
        yield Sleep(_RETRY_S)


def declare(worker: RegisteredWorker, task: TaskFunction, replaced: api_types.Schedule | None = None) -> Flow[None]:
    topic, client = worker.topic.name, worker.client
    headers = {**(worker.hooks.publish_headers(topic, None) or {}), **TASK_MARK}
    request = schedules.request(topic, task.name, TaskCall(task.name), headers=headers, **task.schedule)
    if replaced is not None:
        request = with_stored_options(request, replaced, task)
    yield from client._declared.send(worker.topic)
    yield from client._declared.schedule(topic, request)


def _stored_by_name(worker: RegisteredWorker) -> Flow[dict[str, api_types.Schedule]]:
    """Empty if no task has a schedule, or if the worker may not read them."""
    if scheduled_tasks(worker):
        with suppress(SimpulError):
            stored = yield from _retry(partial(schedules.stored, worker.topic.name))
            return {schedule.name: schedule for schedule in stored}
    return {}


def _find_mismatches(worker: RegisteredWorker, stored: dict[str, api_types.Schedule]) -> dict[str, _Mismatch]:
    """By the name of each task whose stored times differ from those that it declares."""
    mismatches = {}
    for task in scheduled_tasks(worker):
        if task.name in stored:
            stored_times = _times(stored[task.name])
            declared_times = _times(schedules.request(worker.topic.name, task.name, None, **task.schedule))
            if _comparable(stored_times) != _comparable(declared_times):
                mismatches[task.name] = _Mismatch(stored_times, declared_times)
    return mismatches


def _comparable(times: str) -> str:
    """Nodes respell a time zone: they store "america/new york" as "America/New_York"."""
    return times.lower().replace(" ", "_")


def _times(schedule: api_types.Schedule | api_types.ScheduleRequest) -> str:
    if schedule.every_ms:
        return f"every {schedule.every_ms / 1000:.15g} s"
    return f"{normalised(schedule.cron or '')!r} in {schedule.time_zone or 'UTC'}"


def warn_of_leftovers(worker: RegisteredWorker) -> Flow[None]:
    """Warns of schedules that call no task of this worker. They stay, because a newer worker may have the task."""
    # The schedules of a topic with subscriptions may be meant for another subscription.
    if not isinstance(worker.handler, TaskTable) or worker.topic.subscription is not None:
        return
    topic = worker.topic.name
    for schedule in (yield from schedules.stored(topic)):
        if problem := _problem_of(schedule, worker.handler):
            _log.warning(
                "The schedule %r of %r still publishes, but %s. To remove it, run: %s",
                schedule.name,
                topic,
                problem,
                shell_command("simpul queue unschedule", topic, schedule.name),
            )


def _problem_of(schedule: api_types.Schedule, table: TaskTable) -> str | None:
    try:
        name = decode_task_call(schedule.data).task
    except ValueError:
        return "its message calls no task"
    if name not in table.tasks and table.fallback is None:
        return f"this worker has no task {name!r}"
    return None

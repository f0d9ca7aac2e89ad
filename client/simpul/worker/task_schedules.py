"""The schedules that tasks declare with `cron` or `every`. Each has its task's name, and workers send them."""

from __future__ import annotations

import logging
import shlex
from contextlib import suppress

from simpul import api_types
from simpul.common.payload import decode
from simpul.error import SimpulError
from simpul.queue import schedules
from simpul.queue.cron import normalised
from simpul.tasks.functions import TaskCall, TaskFunction, TaskTable
from simpul.transport.call import Flow
from simpul.worker.registration import RegisteredWorker

_MARK = {"declared-by": "task"}
"""The header that distinguishes these schedules from those of `Topic.schedule`."""
_log = logging.getLogger("simpul")


def scheduled_tasks(worker: RegisteredWorker) -> list[TaskFunction]:
    tasks = worker.handler.tasks.values() if isinstance(worker.handler, TaskTable) else ()
    return [task for task in tasks if task.schedule]


def declare(worker: RegisteredWorker, task: TaskFunction) -> Flow[None]:
    topic, client = worker.topic.name, worker.topic._client
    headers = {**(worker.hooks.publish_headers(topic, None) or {}), **_MARK}
    request = schedules.request(topic, task.name, TaskCall(task.name), headers=headers, **task.schedule)
    yield from client._declared.send(worker.topic)
    yield from client._declared.schedule(topic, request)


def other_times(worker: RegisteredWorker) -> Flow[dict[str, tuple[str, str]]]:
    """The stored and the declared times of each task for which they differ. Empty if they cannot be read."""
    topic, differing = worker.topic.name, {}
    tasks = {task.name: task for task in scheduled_tasks(worker)}
    with suppress(SimpulError):
        for stored in (yield from schedules.stored(topic)) if tasks else ():
            if task := tasks.get(stored.name):
                times = _times(stored), _times(schedules.request(topic, task.name, None, **task.schedule))
                if len({text.lower().replace(" ", "_") for text in times}) > 1:  # nodes respell a time zone
                    differing[task.name] = times
    return differing


def _times(schedule: api_types.Schedule | api_types.ScheduleRequest) -> str:
    if schedule.every_ms:
        return f"every {schedule.every_ms / 1000:.15g} s"
    return f"{normalised(schedule.cron or '')!r} in {schedule.time_zone or 'UTC'}"


def warn_of_leftovers(worker: RegisteredWorker) -> Flow[None]:
    """Removes nothing: during a deploy, the schedule may belong to a newer worker."""
    # The schedules of a topic with subscriptions may be meant for another subscription.
    if not isinstance(worker.handler, TaskTable) or worker.topic.subscription is not None:
        return
    topic = worker.topic.name
    for schedule in (yield from schedules.stored(topic)):
        if problem := _problem_of(schedule, worker.handler):
            names = [topic, schedule.name]
            arguments = ["--", *names] if any(name.startswith("-") for name in names) else names
            _log.warning(
                "The schedule %r of %r still publishes, but %s. To remove it, run: simpul queue unschedule %s",
                *(schedule.name, topic, problem, shlex.join(arguments)),
            )


def _problem_of(schedule: api_types.Schedule, table: TaskTable) -> str | None:
    try:
        name = decode(schedule.data, TaskCall).task
    except ValueError:
        return "its message calls no task"
    task = table.tasks.get(name)
    if task is None and table.fallback is None:
        return f"this worker has no task {name!r}"
    headers = decode(schedule.headers) if schedule.headers else {}
    if _MARK.items() <= headers.items() and not (task and task.schedule):
        return f"the task {name!r} no longer declares it"
    return None

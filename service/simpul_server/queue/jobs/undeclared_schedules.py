"""Removes the schedule of a task whose workers no longer declare it.

The heartbeats of the workers that have such a task do the checks. The schedule itself stores since when they have found
it undeclared. So any node can continue the count, and a worker that stores the schedule again ends it.
"""

import logging
from collections.abc import Collection
from contextlib import suppress

import msgspec
from msgspec.structs import replace
from simpul.tasks.task_mark import has_task_mark

from simpul_server.error_registry import StoreOutOfMemory
from simpul_server.limits import SCHEDULES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.jobs.worker_entries import decode_about, pages_of_workers
from simpul_server.queue.notes import split_notes
from simpul_server.queue.schedules.list_schedules import SCHEDULES
from simpul_server.queue.schedules.schedule_spec import Spec, member_of, parse, with_spec
from simpul_server.queue.schedules.schedule_times import Times
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record

REPLACE_SCHEDULE = Script("queue.replace_schedule", needs_memory=True)
REMOVED_AFTER_MS = 600_000
"""For how long a schedule must be undeclared. A deploy may have no worker of the newer code for a while."""
_CHECK_EVERY_MS = 10_000
"""Less than the time for which a heartbeat lists a worker, so that the checks see one that lives only briefly."""
_GAP_MS_MAX = 180_000
"""The count begins again after this long without a check, because no live worker has had the task."""
_STARTING_MS = 60_000
"""A worker removes nothing for this long after its start, because the others of its deploy may still be starting."""
log = logging.getLogger("simpul.queue")


async def check_schedules(queues: QueueContext, topic: Topic, consumer: str, unscheduled: Collection[str]) -> None:
    """Checks the schedules of the tasks that a worker has without a schedule, and removes those whose time is over."""
    listed = await queues.scripts.call(SCHEDULES, topic.partition, topic=topic.name, after="", limit=SCHEDULES_MAX)
    now_ms = listed.now_ms
    due = [stored for stored in listed.schedules if stored.name in unscheduled and _is_check_due(stored, now_ms)]
    workers = await _workers_of(queues, topic) if due else {}
    if consumer not in workers:  # then the partition's list is full, and may lack others too
        return
    is_starting = now_ms - workers[consumer].started_ms < _STARTING_MS
    reports = [decode_about(worker.about).scheduled_tasks for worker in workers.values()]
    for stored in due:
        is_declared = any(scheduled is None or stored.name in scheduled for scheduled in reports)
        _, spec = parse(stored.spec)
        checked = _after_check(spec, now_ms, is_declared=is_declared)
        is_over = not is_declared and not is_starting and now_ms - checked.undeclared_since_ms >= REMOVED_AFTER_MS
        await _replace(queues, topic, stored, None if is_over else checked)


def _is_check_due(stored: Record, now_ms: int) -> bool:
    try:
        times, spec = parse(stored.spec)
    except ValueError:
        return False  # the partition owner logs a schedule that it cannot read
    return not 0 <= now_ms - spec.checked_ms < _CHECK_EVERY_MS and _is_from_task_alone(times, spec)


def _is_from_task_alone(times: Times, spec: Spec) -> bool:
    """A starting worker also marks a schedule of `Topic.schedule`. That shows in what no task can declare."""
    if not has_task_mark(msgspec.json.decode(spec.headers) if spec.headers else {}):
        return False
    data, _ = split_notes(spec.data.encode())
    call = msgspec.json.decode(data)
    has_arguments = isinstance(call, dict) and (call.get("args") or call.get("kwargs"))
    return not (has_arguments or spec.key or spec.priority or spec.ttl_ms or times.starts_at_ms or times.ends_at_ms)


async def _workers_of(queues: QueueContext, topic: Topic) -> dict[str, Record]:
    prefix = f"{topic.name}\0"
    entries = (entry for page in await pages_of_workers(queues, topic.partition) for entry in page.workers)
    return {entry.member.removeprefix(prefix): entry for entry in entries if entry.member.startswith(prefix)}


def _after_check(spec: Spec, now_ms: int, *, is_declared: bool) -> Spec:
    if is_declared:
        return replace(spec, undeclared_since_ms=0, checked_ms=now_ms)
    is_continued = spec.undeclared_since_ms and 0 <= now_ms - spec.checked_ms <= _GAP_MS_MAX
    return replace(spec, undeclared_since_ms=spec.undeclared_since_ms if is_continued else now_ms, checked_ms=now_ms)


async def _replace(queues: QueueContext, topic: Topic, stored: Record, spec: Spec | None) -> None:
    """Removes the schedule if `spec` is None."""
    definition = b"" if spec is None else with_spec(stored.spec, spec)
    with suppress(StoreOutOfMemory):  # the worker must still learn of cancellations
        reply = await queues.scripts.call(
            REPLACE_SCHEDULE,
            topic,
            member=member_of(topic.name, stored.name),
            expected=stored.spec,
            definition=definition,
        )
        if reply.is_changed and spec is None:
            text = "schedule %s of topic %s was removed, because the workers of its task no longer declare it"
            log.warning(text, stored.name, topic.name)

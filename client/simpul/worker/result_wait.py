"""Waits for a job's result, and warns if the caller is a job that itself keeps the other one from starting."""

from contextlib import suppress
from typing import Any

from simpul.api_types import FindRequest
from simpul.common.clock import steady_s
from simpul.common.seconds import seconds_to_wait
from simpul.error import JobPending, SimpulError
from simpul.queue.message import Source
from simpul.queue.topic_admin import found
from simpul.steps.running_job import current_run
from simpul.tasks import jobs
from simpul.tasks.worker_check import WorkerCheck
from simpul.transport.call import Flow, call
from simpul.worker.family_job import current_family_job

NO_SLOT = (
    "waits for the result of a job that cannot start here, because all slots of the worker wait for such results. Call "
    "the task directly, give it a topic with its own workers, or use job.child(), which frees the slot."
)
_SAME_KEY = "waits for the result of job %s, which cannot start, because both have the ordering key %r. Use two keys."
_UNSTARTED_S = 3.0
"""Workers of other programs have this long to take the awaited job."""


def wait_for_result(source: Source, job_id: str, wait: float | None, kind: Any) -> Flow[Any]:
    check = WorkerCheck(source, job_id)
    if (run := current_run()) is None:
        return (yield from jobs.result(source, job_id, wait, kind, check))
    attempt, ends_at = run.attempt, steady_s() + seconds_to_wait(wait)
    key = attempt.message.key if attempt.message.topic == source.name else None
    yield from _report_waiter(source, job_id)
    try:
        while (left_s := ends_at - steady_s()) > _UNSTARTED_S:
            try:
                return (yield from jobs.result(source, job_id, _UNSTARTED_S, kind))
            except JobPending as pending:
                state = pending.state
            attempt.report_wait(source.name if state == "ready" else None)
            yield from check.after_poll(state)
            if state == "waiting":
                yield from _report_waiter(source, job_id)
            if key is not None and state == "waiting":
                if found((yield from jobs.finding(source, job_id, 0)), None).message.key == key:
                    attempt.warn_once(_SAME_KEY, job_id, key)
                key = None
        return (yield from jobs.result(source, job_id, max(left_s, 0), kind))
    finally:
        attempt.report_wait(None)


def _report_waiter(source: Source, job_id: str) -> Flow[None]:
    """Lets the node end a deadlock: a parent may hold the awaited job's ordering key while it waits for a cleanup."""
    waiter = current_family_job()
    if waiter is None:
        return
    request = FindRequest(
        id=job_id, topic=source.name, subscription=source.subscription, waiter_topic=waiter.topic, waiter_id=waiter.id
    )
    # An older node or another API key may refuse these fields. The poll that follows raises any other lasting error.
    with suppress(SimpulError):
        yield call(request)

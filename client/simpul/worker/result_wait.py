"""Waits for a job's result or stream, and warns if the caller is a job that keeps the other one from starting."""

from contextlib import suppress
from typing import Any

from simpul.api_types import FindRequest
from simpul.common.clock import steady_s
from simpul.common.seconds import seconds_to_wait
from simpul.error import JobPending, SimpulError
from simpul.queue.message import Attempt, Source
from simpul.queue.topic_admin import found
from simpul.steps.running_job import current_run
from simpul.tasks import jobs
from simpul.tasks.stream import StreamItem, StreamReader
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
    ends_at = steady_s() + seconds_to_wait(wait)
    waiting_job = _WaitingJob(run.attempt, source, job_id)
    yield from _report_waiter(source, job_id)
    try:
        while (left_s := ends_at - steady_s()) > _UNSTARTED_S:
            try:
                return (yield from jobs.result(source, job_id, _UNSTARTED_S, kind))
            except JobPending as pending:
                state = pending.state
            yield from waiting_job.after_poll(state)
            yield from check.after_poll(state)
        return (yield from jobs.result(source, job_id, max(left_s, 0), kind))
    finally:
        run.attempt.report_wait(None)


def wait_for_items(source: Source, job_id: str, reader: StreamReader) -> Flow[list[StreamItem]]:
    """The next items of a job's stream; none once the job is done."""
    if (run := current_run()) is None:
        return (yield from reader.next_items())
    waiting_job = _WaitingJob(run.attempt, source, job_id)
    try:
        return (yield from reader.next_items(_UNSTARTED_S, waiting_job.after_poll))
    finally:
        run.attempt.report_wait(None)


class _WaitingJob:
    """A running job that waits for another one, and may hold the slot or the ordering key that the other needs."""

    def __init__(self, attempt: Attempt, source: Source, job_id: str) -> None:
        self._attempt = attempt
        self._source = source
        self._job_id = job_id
        self._unchecked_key = attempt.message.key if attempt.message.topic == source.name else None

    def after_poll(self, state: str) -> Flow[None]:
        """`state` is that of the awaited job."""
        self._attempt.report_wait(self._source.name if state == "ready" else None)
        if state != "waiting":
            return
        yield from _report_waiter(self._source, self._job_id)
        if self._unchecked_key is None:
            return
        with suppress(SimpulError):  # this only serves a warning, and the next poll raises a lasting error
            body = yield from jobs.finding(self._source, self._job_id, 0)
            if found(body, None).message.key == self._unchecked_key:
                self._attempt.warn_once(_SAME_KEY, self._job_id, self._unchecked_key)
            self._unchecked_key = None


def _report_waiter(source: Source, job_id: str) -> Flow[None]:
    """Lets the node end a deadlock: a parent may hold the awaited job's ordering key while it waits for a cleanup."""
    waiter = current_family_job()
    if waiter is None:
        return
    request = FindRequest(
        id=job_id, topic=source.name, subscription=source.subscription, waiter_topic=waiter.topic, waiter_id=waiter.id
    )
    # The API key may lack access to the waiter. The poll that follows raises any other lasting error.
    with suppress(SimpulError):
        yield call(request)

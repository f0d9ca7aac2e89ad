"""Checks the stored calls of one topic with the code that a worker uses before it calls a task's function."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

import msgspec

from simpul.api_types import Delivery, Message
from simpul.common.clock import steady_s
from simpul.common.output.wording import counted
from simpul.errors import SubscriptionUnknown
from simpul.queue.message import Attempt, task_name_of
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import status_of
from simpul.tasks.functions import TaskCall, TaskTable
from simpul.transport.call import Flow
from simpul.worker.registration import RegisteredWorker
from simpul.worker_program.check.misfit_counts import Kind, MisfitCounts
from simpul.worker_program.check.stored_jobs import StoredJob, read_jobs

_PROGRESS_EVERY_S = 2.0
_CHILD_TOPICS_MAX = 100

FallbackCheck = Callable[[TaskCall], None]
"""Raises the error with which a call would fail in a fallback task, such as Django's. It must not run the task."""


def label_of(worker: RegisteredWorker) -> str:
    topic = worker.topic
    return f"{topic.name} (subscription {topic.subscription})" if topic.subscription else topic.name


class TopicCheck:
    def __init__(
        self,
        worker: RegisteredWorker,
        tasks: TaskTable,
        check_fallback: FallbackCheck | None,
        show_progress: Callable[[str], None],
    ) -> None:
        self.worker = worker
        self._workers = [(worker, tasks)]
        self._check_fallback = check_fallback
        self._show_progress = show_progress
        self._progress_due_at = 0.0
        self._expected = 0
        self._read = Counter[Kind]()
        self._left_to_fallback = 0
        self.misfits = MisfitCounts()
        self.child_topics: set[str] = set()
        """The topics in which the jobs have unfinished children."""

    def adopt(self, worker: RegisteredWorker, tasks: TaskTable) -> bool:
        """Adds the tasks that another client of the program has for the same jobs. Returns False for other jobs."""
        is_same_cluster = not set(worker.client._nodes.urls).isdisjoint(self.worker.client._nodes.urls)
        if not is_same_cluster or label_of(worker) != label_of(self.worker):
            return False
        self._workers.append((worker, tasks))
        return True

    def run(self) -> Flow[None]:
        """Raises SimpulError."""
        topic = self.worker.topic
        try:
            status = status_of((yield read_topic(topic.name, topic.subscription)).body)
            self._expected = status.ready + status.delayed + status.inflight + status.waiting + status.dead
            yield from read_jobs(topic, self._check_job)
        except SubscriptionUnknown:
            return  # the new code will create it, so it has no jobs yet

    def lines(self) -> list[str]:
        """What was read, and what does not fit."""
        jobs = counted(self._read["job"], "unfinished job")
        cleanups = counted(self._read["held cleanup"], "held cleanup")
        dead_letters = counted(self._read["dead letter"], "dead letter")
        details = self.misfits.lines()
        if self._left_to_fallback:
            details.append(f"not checked: {counted(self._left_to_fallback, 'call')} for the fallback task")
        return [f"{label_of(self.worker)}: {jobs}, {cleanups}, {dead_letters}", *(f"  {line}" for line in details)]

    def _check_job(self, job: StoredJob) -> None:
        self._report_progress()
        if job.state == "dead":
            self._check_call("dead letter", job.id, job.data, job.notes)
            return
        if not job.cancelling:  # such a job is never delivered again, but its cleanups are
            self._check_call("job", job.id, job.data, job.notes)
        for cleanup in job.journal.cleanups:
            if cleanup.message is not None:  # a released cleanup is a job of its own
                self._check_call("held cleanup", job.id, cleanup.message.data, cleanup.message.notes)
        for step in job.journal.steps:
            if step.children and step.state == "waiting" and len(self.child_topics) < _CHILD_TOPICS_MAX:
                self.child_topics.add(step.children.topic)

    def _check_call(self, kind: Kind, job_id: str, data: msgspec.Raw, notes: msgspec.Raw | msgspec.UnsetType) -> None:
        self._read[kind] += 1
        delivery = Delivery(id=job_id, receipt="", attempt=1, message=Message(ts=0, data=data, notes=notes))
        message = self.worker.message_of(delivery)
        task = task_name_of(message)
        worker, tasks = self._worker_for(task)
        try:
            invocation = worker.invocation(Attempt(message, worker_name=""))
            if task not in tasks.tasks:
                self._ask_fallback(*invocation.args)
        except Exception as error:  # a validator of the program may raise any error, and so would it in a worker
            self.misfits.add(kind, task, job_id, str(error) or type(error).__name__)

    def _worker_for(self, task: str | None) -> tuple[RegisteredWorker, TaskTable]:
        """A worker leaves a job whose task it lacks to one that has it."""
        able = ((worker, tasks) for worker, tasks in self._workers if task in tasks.tasks or tasks.fallback)
        return next(able, self._workers[0])

    def _ask_fallback(self, call: TaskCall) -> None:
        if self._check_fallback is not None:
            self._check_fallback(call)
        else:
            self._left_to_fallback += 1

    def _report_progress(self) -> None:
        if steady_s() >= self._progress_due_at:
            self._progress_due_at = steady_s() + _PROGRESS_EVERY_S
            read = self._read["job"] + self._read["dead letter"]
            self._show_progress(f"{label_of(self.worker)}: checked {read} of about {self._expected} jobs")

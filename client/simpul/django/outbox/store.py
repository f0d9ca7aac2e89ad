"""The outbox of one backend: a row for each task, from the caller's transaction until the task has ended.

A row's id is its job's id, and jobs are kept after their end. So publishing a row twice adds one job, and callers,
relays and workers need no lock.
"""

from __future__ import annotations

import json
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from importlib import import_module
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import Error as DatabaseError
from django.db import connections

from simpul import NoAnswer, Simpul, SimpulError
from simpul.django.outbox.models import APP_NAME, outbox_model
from simpul.django.task_job import TaskJob

FIRST_CHECK_S = 5.0
"""How long relays leave a new row to its caller."""
_KEEP_S_MIN = 24 * 60 * 60
"""A relay must see that a job has ended before the cluster forgets it, or it would publish the job again."""
_DELAY_S_MAX = 365 * 24 * 60 * 60
"""The cluster refuses a longer delay, so such a task waits in its row."""
_NAME_LENGTH_MAX = 100
_OUTAGE_PAUSE_S = 10.0

_log = logging.getLogger("simpul")
_paused_until: dict[Simpul, float] = {}
"""In an outage, callers leave publishing to the relays for a while, so that not every commit waits for a timeout."""


@dataclass(frozen=True)
class Outbox:
    backend: str
    """The name in TASKS."""
    database: str
    """The name in DATABASES. Routers are not consulted: a relay could not repeat a choice that depends on a request."""
    client: Simpul
    topic_of: Callable[[str], str]
    keep: float | None

    def __post_init__(self) -> None:
        # A task may be defined, and its backend created, before the app registry is ready.
        if not any(name.startswith(APP_NAME) for name in settings.INSTALLED_APPS):
            raise ImproperlyConfigured(
                f'TASKS["{self.backend}"] uses the outbox. Add "{APP_NAME}" to INSTALLED_APPS, and run migrate.'
            )
        if self.database not in tuple(connections):
            raise ImproperlyConfigured(
                f'TASKS["{self.backend}"]: outbox_database must be a name in DATABASES, not {self.database!r}.'
            )

    def rows(self) -> Any:
        return outbox_model().objects.using(self.database).filter(backend=self.backend)

    def add(self, queue: str, job: TaskJob) -> None:
        """Insert a row in the current transaction, and publish it after the commit.

        Raises ValueError for a job that the cluster would never accept, while the caller can still roll back.
        """
        if len(queue) > _NAME_LENGTH_MAX or not queue.isprintable():
            raise ValueError(f"The queue {queue!r} needs a name of up to {_NAME_LENGTH_MAX} printable characters.")
        # The hooks run now: at the commit and in a relay, the caller's context is gone.
        job = replace(job, headers=self.client.headers_for(self.topic_of(queue), job.headers))
        job.require_publishable()
        now, connection = time.time(), connections[self.database]
        self.rows().create(
            id=job.id,
            backend=self.backend,
            queue=queue,
            job=job.to_json(),
            enqueued_at=now,
            check_at=now + FIRST_CHECK_S,
        )
        if any(block._from_testcase for block in connection.atomic_blocks):
            import_module("simpul.django.testing").relay_before_drain(self)  # only tests load that module
        if connection.in_atomic_block or connection.get_autocommit():  # a manual commit has no hook: relays publish
            self._warn_of_other_transactions(job)
            connection.on_commit(partial(self._publish_committed, queue, job))

    def _warn_of_other_transactions(self, job: TaskJob) -> None:
        others = [
            connection.alias for connection in connections.all(initialized_only=True) if is_in_transaction(connection)
        ]
        if others and self.database not in others:
            _log.warning(
                "Task %s does not wait for the transaction on the database %r, because its outbox is in %r. "
                "Enqueue it with a backend whose outbox_database is the former.",
                job.task,
                others[0],
                self.database,
            )

    def _publish_committed(self, queue: str, job: TaskJob) -> None:
        """Raises nothing: the caller has committed, and its other commit hooks must run."""
        problem = "the cluster was unavailable a moment ago"
        if time.monotonic() >= _paused_until.get(self.client, 0):
            try:
                # Commit hooks also run after savepoint_rollback(), and if PostgreSQL has aborted the transaction.
                if self.rows().filter(id=job.id).exists():
                    self.publish(queue, job)
            except Exception as error:
                problem = f"{type(error).__name__}: {error}"
                if is_outage(error):
                    _paused_until[self.client] = time.monotonic() + _OUTAGE_PAUSE_S
            else:
                return
        _log.warning("Task %s (id %s) stays in the outbox for simpul_worker to publish: %s", job.task, job.id, problem)

    def publish(self, queue: str, job: TaskJob) -> None:
        if job.at is None or job.at - time.time() <= _DELAY_S_MAX:
            job.publish(self.client, self.topic_of(queue), max(self.keep or 0, _KEEP_S_MIN), run_hooks=False)

    def find(self, job_id: str) -> tuple[TaskJob, float] | None:
        """The job of a task that has not ended, and when it was enqueued."""
        row = self.rows().filter(id=job_id).first()
        return None if row is None else (job_of(row), row.enqueued_at)

    def remove(self, job_id: str) -> None:
        """Delete the row of a task that has run. An error is only logged, because it must not make the task fail."""
        try:
            self.rows().filter(id=job_id).delete()
        except DatabaseError as error:
            _log.warning("The outbox row of the finished task %s is left for a relay to delete: %s", job_id, error)


def job_of(row: Any) -> TaskJob:
    return TaskJob(**json.loads(row.job))


def is_outage(error: Exception) -> bool:
    """Whether the cluster is unavailable, as opposed to refusing one request."""
    return isinstance(error, NoAnswer) or (isinstance(error, SimpulError) and error.status >= 500)


def is_in_transaction(connection: Any) -> bool:
    """Whether the program itself has opened a transaction. The one that a TestCase adds does not count."""
    return any(not block._from_testcase for block in connection.atomic_blocks)

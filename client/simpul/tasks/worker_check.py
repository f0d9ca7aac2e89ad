"""Warns a caller that waits for the result of a job whose topic has no worker.

The check runs beside the wait. So its requests, and their failures, never affect the result.
"""

import logging
from collections.abc import Callable

from simpul.common.seconds import seconds_to_wait
from simpul.error import SimpulError
from simpul.queue import topic_admin
from simpul.queue.message import Source
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import status_of
from simpul.tasks import jobs
from simpul.transport.call import Flow

RunLater = Callable[[float, Callable[[], Flow[None]]], Callable[[], None]]
"""Runs a flow in the background after a delay, and returns a function that cancels it."""

CHECK_AFTER_S = 10.0
_log = logging.getLogger("simpul")
_warned_topics: set[str] = set()
_running_checks: dict[str, object] = {}
"""By topic. However many callers wait, a topic has one check at a time."""


class WorkerCheck:
    """A context manager around one wait for a result."""

    def __init__(self, source: Source, job_id: str, wait: float | None, run_later: RunLater) -> None:
        self._source = source
        self._job_id = job_id
        self._run_later = run_later
        self._is_needed = seconds_to_wait(wait) > CHECK_AFTER_S
        self._cancel: Callable[[], None] | None = None

    def __enter__(self) -> None:
        self._schedule()

    def __exit__(self, *_error: object) -> None:
        self._is_needed = False
        if self._cancel is not None:
            self._cancel()
        self._cancel = None

    def _schedule(self) -> None:
        if self._is_needed and self._source.name not in _warned_topics:
            self._cancel = self._run_later(CHECK_AFTER_S, self._run)

    def _run(self) -> Flow[None]:
        topic = self._source.name
        if _running_checks.setdefault(topic, self) is self:
            try:
                if self._is_needed and topic not in _warned_topics:
                    yield from self._check()
            except (SimpulError, ValueError, KeyError) as error:  # a proxy may respond with a page of its own
                _log.debug("Cannot check whether %s has a worker: %s", topic, error)
                self._is_needed = False
            finally:
                del _running_checks[topic]
        self._schedule()

    def _check(self) -> Flow[None]:
        topic = self._source.name
        state = topic_admin.found((yield from jobs.finding(self._source, self._job_id, 0)), None).state
        if state in ("delayed", "waiting"):
            return
        if state == "ready" and not (yield from self._has_worker()) and self._is_needed:
            _warned_topics.add(topic)
            _log.warning(
                "Job %s is ready, but its topic %s has no worker, so result() keeps waiting. Start one with "
                "`simpul worker MODULE` or `sp.run_workers()`. This is logged once.",
                self._job_id,
                topic,
            )
        self._is_needed = False

    def _has_worker(self) -> Flow[bool]:
        """Consumers without heartbeats are not listed as workers, but they hold messages or wait for them."""
        topic, subscription = self._source.name, self._source.subscription
        status = status_of((yield read_topic(topic, subscription)).body)
        if status.inflight or status.consumers:
            return True
        workers = yield from topic_admin.workers(topic)
        return any(worker.subscription == subscription for worker in workers)

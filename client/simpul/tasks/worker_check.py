"""Warns a caller that waits for the result of a job whose topic has no worker."""

import logging
import math

import msgspec

from simpul.common.clock import steady_s
from simpul.error import SimpulError
from simpul.queue.message import Source
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import status_of
from simpul.transport.call import Flow, read

CHECK_AFTER_S = 10.0
_log = logging.getLogger("simpul")
_next_check_at: dict[str, float] = {}
"""By topic, so that many waiting callers share one check. Infinite after a warning or a refusal."""


class WorkerCheck:
    """The checks of one wait for a result. They run between its polls, and their failures never end the wait."""

    def __init__(self, source: Source, job_id: str, method: str = "result") -> None:
        self._method = method
        self._source = source
        self._job_id = job_id
        self._due_at = steady_s() + CHECK_AFTER_S
        self._is_due = False

    def limit_poll(self, wait_s: float) -> float:
        """Shortens a poll so that it ends when the first check is due."""
        return wait_s if self._is_due else min(wait_s, max(self._due_at - steady_s(), 0.001))

    def after_poll(self, state: str) -> Flow[None]:
        topic, now = self._source.name, steady_s()
        self._is_due = now >= self._due_at
        if state != "ready" or not self._is_due or now < _next_check_at.get(topic, now):
            return
        _next_check_at[topic] = now + CHECK_AFTER_S
        try:
            has_worker = yield from self._has_worker()
        except (SimpulError, ValueError, KeyError) as error:  # a proxy may respond with a page of its own
            _log.debug("Cannot check whether %s has a worker: %s", topic, error)
            if isinstance(error, SimpulError) and error.retry == "no":
                _next_check_at[topic] = math.inf
            return
        if not has_worker and _next_check_at[topic] < math.inf:
            _next_check_at[topic] = math.inf
            _log.warning(
                "Job %s is ready, but its topic %s has no worker, so %s() keeps waiting. Start one with "
                "`simpul worker MODULE` or `sp.run_workers()`. This is logged once.",
                self._job_id,
                topic,
                self._method,
            )

    def _has_worker(self) -> Flow[bool]:
        """Consumers without heartbeats are not listed as workers, but they hold messages or wait for them."""
        topic, subscription = self._source.name, self._source.subscription
        status = status_of((yield read_topic(topic, subscription).as_optional()).body)
        if status.inflight or status.consumers:
            return True
        page = msgspec.json.decode((yield read("/workers", topic=topic).as_optional()).body)
        return page["next"] is not None or any(worker["subscription"] == subscription for worker in page["workers"])

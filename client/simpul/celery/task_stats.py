"""Reports the outcomes and run times of a worker's tasks. They are observed in its main process, whatever the pool."""

from __future__ import annotations

import logging
import threading
import time
from typing import Any

from celery.exceptions import Ignore, Retry, Terminated
from celery.signals import task_received, worker_shutdown

from simpul import SimpulError
from simpul.celery.address import Address, client_at
from simpul.common.process import ProcessLocal
from simpul.transport.shared_threads import start_shared_thread
from simpul.worker.reporting.task_reports import REPORT_EVERY_S, Ending, TaskReports, send_unlisted

_LAST_REPORT_S = 1.0
"""How long a worker that stops waits for its last report."""
_log = logging.getLogger("simpul.celery")


class _Reporter:
    """Sends the reports for one cluster from a thread."""

    def __init__(self, address: Address) -> None:
        self._address = address
        self._reports = TaskReports()
        self._counting = threading.Lock()
        self._stopping = threading.Event()
        self._thread = start_shared_thread("simpul-task-stats", self._run)

    def add(self, topic: str, task: str, ending: Ending, run_s: float) -> None:
        with self._counting:
            self._reports.add(topic, task, ending, run_s)

    def close(self) -> None:
        self._stopping.set()
        self._thread.join(_LAST_REPORT_S)

    def _run(self) -> None:
        is_last = False
        while not is_last:
            is_last = self._stopping.wait(REPORT_EVERY_S)
            with self._counting:
                reports = self._reports.to_send(is_last=is_last)
            try:
                send_unlisted(client_at(self._address), reports)
            except SimpulError as error:
                _log.debug("The statistics of tasks were not reported. %s", error)
                if error.retry != "no":
                    continue
            self._reports.forget_sent()


_reporters: ProcessLocal[dict[Address, _Reporter]] = ProcessLocal(dict)


def observe_tasks() -> None:
    """Counts the tasks whose messages have a `simpul_source`: the address and the topic from which they came."""
    task_received.connect(_on_received)
    worker_shutdown.connect(_on_shutdown)


def _on_received(request: Any, **_: Any) -> None:
    if (source := getattr(request.message, "simpul_source", None)) is None:
        return
    address, topic = source
    reporters = _reporters.get()
    request.simpul_stats = reporters.get(address) or reporters.setdefault(address, _Reporter(address)), topic
    # Celery's signals about a task's end are sent in the pool's child, which may be killed.
    base = type(request)
    if "simpul_observed" not in vars(base):
        base.simpul_observed = _observed(base)
    request.__class__ = base.simpul_observed


def _on_shutdown(**_: Any) -> None:
    reporters = _reporters.get()
    while reporters:
        reporters.popitem()[1].close()


def _observed(base: Any) -> type:
    class Request(base):  # type: ignore[misc]
        __slots__ = ()

        def on_success(self, failed__retval__runtime: Any, **options: Any) -> Any:
            has_failed, _, run_s = failed__retval__runtime
            if not has_failed:
                _count(self, "done", run_s)
            return super().on_success(failed__retval__runtime, **options)

        def on_failure(self, exc_info: Any, *args: Any, **options: Any) -> Any:
            # With some result backends, this task retries until the other tasks of its chord have ended.
            is_polling = exc_info.type is Retry and self.type == "celery.chord_unlock"
            _count(self, "unfinished" if is_polling or exc_info.type in (Ignore, Terminated) else "failed")
            return super().on_failure(exc_info, *args, **options)

        def on_timeout(self, soft: bool, timeout: float) -> Any:
            if not soft:
                _count(self, "failed")
            return super().on_timeout(soft, timeout)

    return Request


def _count(request: Any, ending: Ending, run_s: float | None = None) -> None:
    """Counts a request once. A time limit may end it twice."""
    stats, request.simpul_stats = request.simpul_stats, None
    if stats is not None:
        reporter, topic = stats
        if run_s is None:
            run_s = max(time.time() - (request.time_start or time.time()), 0.0)
        reporter.add(topic, request.type, ending, run_s)

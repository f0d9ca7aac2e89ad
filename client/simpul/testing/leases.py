"""Extends the deliveries of a job or a bulk call that `drain` runs, as a worker would."""

from __future__ import annotations

import logging
import threading
from collections.abc import Sequence
from contextvars import copy_context

from simpul.blocking import Simpul
from simpul.error import SimpulError
from simpul.queue import settling
from simpul.queue.message import Delivered, label_of
from simpul.testing.threads import UnpatchedThread
from simpul.worker.registration import RegisteredWorker

_EXTEND_AFTER = 1 / 3
"""A fraction of the visibility timeout."""
_QUICK_JOB_S = 0.25
"""A job that ends within this time causes no request."""
_log = logging.getLogger("simpul")


class Lease:
    """A context manager around the job. It uses a thread, because the job may block the test's thread or loop."""

    def __init__(self, client: Simpul, worker: RegisteredWorker, messages: Sequence[Delivered]) -> None:
        self._client = client
        self._worker = worker
        self._messages = messages
        self._ended = threading.Event()
        self._stopped = threading.Event()

    def __enter__(self) -> None:
        UnpatchedThread(target=copy_context().run, args=[self._run], name="simpul-drain-lease", daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self._ended.set()
        self._stopped.wait()

    def _run(self) -> None:
        try:
            self._renew()
        finally:
            self._stopped.set()

    def _renew(self) -> None:
        source = self._worker.topic
        visibility = self._worker.options.visibility
        if self._ended.wait(min(visibility * _EXTEND_AFTER, _QUICK_JOB_S)):
            return
        try:
            topic = self._client.topic(source.name, subscription=source.subscription)
            visibility = topic.status().settings.get("visibility") or visibility
        except SimpulError as error:
            _log.debug("The deliveries of %s are not extended: %s", source.name, error)
            return
        held = self._messages
        while held and not self._ended.wait(visibility * _EXTEND_AFTER):
            held = [message for message in held if self._extend(message, visibility)]

    def _extend(self, message: Delivered, visibility: float) -> bool:
        """Returns whether the delivery continues."""
        if message.is_settled:
            return False
        try:
            self._client._call(settling.extend(message, visibility))
        except SimpulError as error:
            # The job may just have ended its delivery. Otherwise its ack reports the loss.
            _log.debug("%s is no longer extended: %s", label_of(message), error)
            return False
        return True

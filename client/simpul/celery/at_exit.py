"""Sends the pending acks of channels that are still open when their process exits, and requeues their read-ahead."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from multiprocessing.util import Finalize

FLUSH_S = 5.0
"""How long an exit waits, for all channels together."""
_POLL_S = 0.005
_log = logging.getLogger("simpul.celery")


class ExitFlush:
    """Uses `Finalize`, as kombu does. Unlike `atexit`, that also runs in a process of `multiprocessing`. And it
    compares process ids, so a child leaves its parent's messages alone, even after a fork from C.

    The channel stays open, because a later exit handler may still use it. Its consumers resume at the next read.
    """

    def __init__(
        self, pause: Callable[[], None], is_flushed: Callable[[], bool], resume_on_read: Callable[[], None]
    ) -> None:
        """No function may block. The background threads of the channel send the requests."""
        self._pause = pause
        self._is_flushed = is_flushed
        self._deadline = 0.0
        # All channels begin before the first one waits. Negative priorities run after child processes have ended.
        self._finalizers = [
            Finalize(None, self._begin, exitpriority=-1),
            Finalize(None, self._wait, exitpriority=-2),
            Finalize(None, resume_on_read, exitpriority=-3),
        ]

    def unregister(self) -> None:
        for finalizer in self._finalizers:
            finalizer.cancel()

    def _begin(self) -> None:
        self._deadline = time.monotonic() + FLUSH_S
        # A process of `multiprocessing` gets here before its other threads have ended, and they may still consume.
        others = set(threading.enumerate()) - {threading.current_thread(), threading.main_thread()}
        if all(thread.daemon for thread in others):
            self._pause()

    def _wait(self) -> None:
        while not self._is_flushed():
            if time.monotonic() >= self._deadline:
                _log.warning(
                    "The process exits, and the cluster has not confirmed its last requests within %g s. "
                    "Acknowledged messages may be delivered again.",
                    FLUSH_S,
                )
                return
            time.sleep(_POLL_S)

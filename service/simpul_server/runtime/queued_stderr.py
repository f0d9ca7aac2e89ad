"""Writes standard error in a thread, so that a reader that has stalled does not block the event loop.

It replaces the stream and not a handler, so it also covers the audit log and what a middleware prints there.
`logging.handlers.QueueHandler` does not fit: it reports a full queue on standard error, which then blocks.
"""

import io
import logging
import os
import select
import stat
import sys
import threading
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr
from typing import Any

from prometheus_client.core import Metric

from simpul_server.runtime.prometheus_helpers import counters

log = logging.getLogger("simpul.node")

QUEUE_BYTES_MAX = 4 << 20
DRAIN_S = 1.0
"""How long the end of the process waits for the reader to take a line."""


class _QueuedWriter(io.RawIOBase):
    """A line is either written whole or dropped. A log record counts as one line."""

    dropped_lines = 0
    """By all writers of the process."""

    def __init__(self, descriptor: int) -> None:
        self._descriptor = descriptor
        self._process_id = os.getpid()
        self._lines: deque[bytes] = deque()
        """The first one stays here while it is being written."""
        self._queued_bytes = 0
        self._dequeued_lines = 0
        self._unfinished = bytearray()
        """The start of a line, which `print` writes in several parts."""
        self._changed = threading.Condition()
        self._at_shutdown = _DrainAtShutdown(self)
        threading.Thread(target=self._write_lines, name="stderr", daemon=True).start()

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return self._descriptor

    def isatty(self) -> bool:
        return os.isatty(self._descriptor)

    def write(self, data: Any) -> int:
        if os.getpid() != self._process_id:  # a forked child has no thread
            return os.write(self._descriptor, data)
        with self._changed:
            self._unfinished += data
            if self._unfinished.endswith(b"\n") or len(self._unfinished) >= QUEUE_BYTES_MAX:
                self._finish_line()
        return len(data)

    def drain(self) -> None:
        """Waits until the lines so far are written, unless the reader stalls."""
        if os.getpid() != self._process_id:
            return
        with self._changed:
            if self._unfinished:
                self._finish_line()
            end = self._dequeued_lines + len(self._lines)
            while self._dequeued_lines < end and self._wait_for_next_line():
                pass

    def _wait_for_next_line(self) -> bool:
        before = self._dequeued_lines
        return self._changed.wait_for(lambda: self._dequeued_lines > before, DRAIN_S)

    def _finish_line(self) -> None:
        line, self._unfinished = bytes(self._unfinished), bytearray()
        if self._queued_bytes >= QUEUE_BYTES_MAX:
            _QueuedWriter.dropped_lines += 1
        else:
            self._lines.append(line)
            self._queued_bytes += len(line)
            self._changed.notify_all()

    def _write_lines(self) -> None:
        reported = self.dropped_lines
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._lines)
                line = self._lines[0]
            is_written = self._write_whole(line)
            with self._changed:
                self._queued_bytes -= len(self._lines.popleft())
                self._dequeued_lines += 1
                _QueuedWriter.dropped_lines += not is_written
                self._changed.notify_all()
            has_caught_up = is_written and not self._lines
            if has_caught_up and (dropped := self.dropped_lines - reported):
                reported += dropped
                log.warning("%d log lines were dropped, because standard error was not read", dropped)

    def _write_whole(self, line: bytes) -> bool:
        """Returns False if the stream has failed, as when its reader has exited."""
        while line:
            try:
                line = line[os.write(self._descriptor, line) :]
            except BlockingIOError:  # another process has made the shared stream non-blocking
                select.select([], [self._descriptor], [])
            except OSError:
                return False
        return True


class _DrainAtShutdown(logging.Handler):
    """Handles no record. `logging.shutdown` flushes every handler that exists, also before an abrupt exit."""

    def __init__(self, writer: _QueuedWriter) -> None:
        super().__init__()
        self._writer = writer

    def flush(self) -> None:
        self._writer.drain()


@contextmanager
def queued_stderr() -> Iterator[None]:
    """Replaces `sys.stderr`, if it has a reader. A file is written directly, so that a killed process loses no line."""
    if not _has_reader():
        yield
        return
    writer = _QueuedWriter(sys.stderr.fileno())
    stream = io.TextIOWrapper(writer, encoding=sys.stderr.encoding, errors="backslashreplace", line_buffering=True)  # type: ignore[type-var]
    try:
        with redirect_stderr(stream):
            yield
    finally:
        stream.flush()
        writer.drain()


def _has_reader() -> bool:
    try:
        return not stat.S_ISREG(os.fstat(sys.stderr.fileno()).st_mode)
    except (AttributeError, OSError, ValueError):  # it is closed, or no stream of the system
        return False


def metrics() -> Iterator[Metric]:
    about = "Log lines that were dropped, because standard error was not read."
    return counters(("simpul_log_lines_dropped", about, _QueuedWriter.dropped_lines))

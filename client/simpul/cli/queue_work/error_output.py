"""Passes the standard error of a command on as it comes, and keeps its end for the report of a failure."""

from __future__ import annotations

import os
import re
import select
import subprocess
import sys
import threading
import time
from contextlib import suppress
from typing import IO, cast

from simpul.cli.pipes import pending_bytes
from simpul.common.process import start_thread

_STDERR = 2
_READ_BYTES = 1 << 16
_POLL_S = 0.02
_TAIL_BYTES = 1 << 16
"""More than a stored traceback, because Node.js prints all fields of an error after the line with its cause."""
_TERMINAL_CODES = re.compile(
    r"\x1b\[[0-9;:?]*[A-Za-z]"  # colours, and movements of the cursor
    r"|\x1b\(B"  # a part of `tput sgr0`
    r"|\x1b\]8;[^\x07\x1b\n]*(?:\x07|\x1b\\)"  # the beginning or end of a link
)


class ErrorOutput:
    """Reads the pipe in a thread of its own, so that a slow reader of the worker's output delays no time limit."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self._pipe = cast("IO[bytes]", process.stderr)
        self._tail = b""
        self._has_command_ended = False
        self._thread: threading.Thread | None = None
        self._is_complete = threading.Event()

    def start(self) -> None:
        self._thread = start_thread("simpul-command-errors", self._run)

    def finish(self) -> str:
        """Call this when the command has ended. Waits for what it has written, and returns the end of that,
        without colour codes.

        This does not wait for the end of the pipe, which a background process may keep open for ever.
        """
        self._has_command_ended = True
        if self._thread is not None:
            self._is_complete.wait()
        return _TERMINAL_CODES.sub("", self._tail.decode(errors="replace")).strip()

    def _run(self) -> None:
        try:
            with self._pipe, suppress(EOFError):
                while not self._has_command_ended:
                    self._copy(_POLL_S)
                self._copy_pending()
                self._copy(0)  # raises EOFError, unless a background process has the pipe
                self._copy_for_background()
        finally:
            self._is_complete.set()

    def _copy_pending(self) -> None:
        """Copies the bytes that are in the pipe now. A background process may never stop adding to them."""
        with suppress(BrokenPipeError):
            left = pending_bytes(self._pipe.fileno())
            while left > 0:
                left -= self._copy(0)

    def _copy_for_background(self) -> None:
        """Leaves the pipe to `cat`, which outlives the worker. Without a reader, SIGPIPE would kill the writers."""
        try:
            reader = subprocess.Popen(["/bin/cat"], stdin=self._pipe, stdout=_STDERR, start_new_session=True)
        except OSError:  # as on Windows
            self._is_complete.set()
            while True:
                self._copy(_POLL_S)
        self._pipe.close()
        self._is_complete.set()
        reader.wait()

    def _copy(self, timeout_s: float) -> int:
        """Copies the next bytes, if any come in time, and returns their number. Raises EOFError."""
        if not _is_readable(self._pipe.fileno(), timeout_s):
            return 0
        chunk = os.read(self._pipe.fileno(), _READ_BYTES)
        if not chunk:
            raise EOFError
        self._tail = (self._tail + chunk)[-_TAIL_BYTES:]
        with suppress(OSError):  # a closed or full log must not fail the command
            _write_to_stderr(chunk)
        return len(chunk)


def _is_readable(descriptor: int, timeout_s: float) -> bool:
    """Whether a pipe has bytes or has ended. Waits for that, for up to `timeout_s`."""
    if sys.platform == "win32":
        try:
            if pending_bytes(descriptor):
                return True
        except BrokenPipeError:
            return True
        time.sleep(timeout_s)
        return False
    else:  # noqa: RET505 - for mypy
        poll = select.poll()
        poll.register(descriptor, select.POLLIN)
        return bool(poll.poll(timeout_s * 1000))


def _write_to_stderr(data: bytes) -> None:
    while data:
        try:
            data = data[os.write(_STDERR, data) :]
        except BlockingIOError:  # another program has made the shared stream non-blocking, as Node.js does
            time.sleep(_POLL_S)

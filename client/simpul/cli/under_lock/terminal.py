"""Lends the terminal to a command in another process group, once the command uses it.

The terminal is not lent earlier, because another program of a pipeline, such as `less`, may need it.
"""

from __future__ import annotations

import os
import signal
import socket
import sys
import termios
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any, NoReturn

assert sys.platform != "win32"  # noqa: S101 - for mypy

ACCESS_SIGNALS = (signal.SIGTTIN, signal.SIGTTOU)
"""The kernel sends these to the whole group of a process that uses the terminal from the background."""


class Terminal:
    """The controlling terminal. Raises OSError if there is none."""

    def __init__(self) -> None:
        self._file = os.open("/dev/tty", os.O_RDWR)
        self._modes: list[Any] = []
        self._connection, detector_connection = socket.socketpair()
        self.detector = os.fork()
        """An idle child in the command's group, which the access signals stop. The command itself may ignore them, as
        `timeout` does, and the stop of its children is not reported to this process."""
        if self.detector == 0:
            _run_detector(detector_connection.fileno())
        detector_connection.close()

    def watch_own_group(self) -> None:
        """Moves the detector into the caller's group. The command calls this between fork and exec."""
        with suppress(ConnectionError):
            self._connection.sendall(b"%d" % os.getpgrp())
            self._connection.recv(1)

    def stop_watching(self) -> None:
        self._connection.close()
        with suppress(ChildProcessError):
            if not os.waitpid(self.detector, os.WNOHANG)[0]:
                os.kill(self.detector, signal.SIGKILL)
                os.waitpid(self.detector, 0)

    def belongs_to(self, group: int) -> bool:
        with suppress(OSError):  # it may have hung up
            return os.tcgetpgrp(self._file) == group
        return False

    def lend(self, group: int) -> bool:
        """Returns False while this program is in the background itself, until `fg` or an outer `simpul lock` acts."""
        with suppress(OSError, termios.error), _ignoring_access_signals():
            if os.tcgetpgrp(self._file) not in (os.getpgrp(), group):
                os.killpg(0, signal.SIGTTIN)
                return False
            self._modes = self._modes or termios.tcgetattr(self._file)
            os.tcsetpgrp(self._file, group)
        return True

    def reclaim(self, group: int, code: int) -> None:
        """Takes the terminal from a command that has ended. `code` is negative for a signal."""
        if not self.belongs_to(group):
            return
        with suppress(OSError, termios.error), _ignoring_access_signals():
            os.tcsetpgrp(self._file, os.getpgrp())
            if code < 0 and self._modes:
                termios.tcsetattr(self._file, termios.TCSADRAIN, self._modes)
            if code == -signal.SIGINT:
                # Ctrl-C is also meant for the script that runs this program.
                os.killpg(0, signal.SIGINT)


def _run_detector(connection: int) -> NoReturn:
    try:
        signal.pthread_sigmask(signal.SIG_SETMASK, signal.valid_signals() - {*ACCESS_SIGNALS, signal.SIGTSTP})
        # The parent's sockets are among these. Their other ends must notice when it is gone.
        os.closerange(0, connection)
        while group := os.read(connection, 32):
            os.setpgid(0, int(group))
            os.write(connection, b".")
    finally:
        os._exit(0)


@contextmanager
def _ignoring_access_signals() -> Iterator[None]:
    handlers = {number: signal.signal(number, signal.SIG_IGN) for number in ACCESS_SIGNALS}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)

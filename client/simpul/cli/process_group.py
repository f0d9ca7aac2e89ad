"""Runs a command in its own process group: starts it, lends it the terminal, waits for it and ends it."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import termios
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from types import FrameType
from typing import Any

assert sys.platform != "win32"  # noqa: S101 - for mypy

_FORWARDED = ("SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2", "SIGWINCH")
_POLL_INTERVAL_S = 0.02


class ProcessGroup:
    """The running command. Create this before the process has other threads, because it runs code between fork and
    exec.
    """

    def __init__(self, command: Sequence[str], before_exec: Callable[[], object]) -> None:
        """Start the command. Raises OSError if there is no such command."""

        forwarded = [getattr(signal, name) for name in _FORWARDED]
        # Blocks signals until they can be forwarded to the command.
        before = signal.pthread_sigmask(signal.SIG_BLOCK, forwarded)

        def prepare() -> None:
            os.setpgrp()
            before_exec()
            signal.pthread_sigmask(signal.SIG_SETMASK, before)

        try:
            self._process = subprocess.Popen(command, preexec_fn=prepare)  # noqa: PLW1509
            self.id = self._process.pid
            for number in forwarded:
                signal.signal(number, self._forward)
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, before)
        self.has_ended = False
        self._terminal: int | None = None
        """The terminal; opened when the command first needs it."""
        self._modes: list[Any] = []
        # A stopped process cannot renew a lock.
        signal.signal(signal.SIGTSTP, lambda *_: None)

    def _forward(self, number: int, _: FrameType | None) -> None:
        _signal({self.id}, number)

    def wait(self) -> int:
        """Wait for the end of the command. Returns the exit code as shells do: 128 + N for signal N."""
        while True:
            _, status = os.waitpid(self.id, os.WUNTRACED)
            if not os.WIFSTOPPED(status):
                break
            if os.WSTOPSIG(status) in (signal.SIGTTIN, signal.SIGTTOU) and (last := self._lend_terminal()) is not None:
                status = last
                break
            if os.WSTOPSIG(status) != signal.SIGSTOP:
                self._forward(signal.SIGCONT, None)
        self.has_ended = True
        self._process.returncode = code = os.waitstatus_to_exitcode(status)
        self._reclaim_terminal(code)
        return code if code >= 0 else 128 - code

    def _lend_terminal(self) -> int | None:
        """Lends the terminal to the command after it was stopped for using the terminal from the background.

        The terminal is not lent earlier, because another program of a pipeline, such as `less`, may need it.
        Returns the command's status if it has ended meanwhile.
        """
        if self._terminal is None:
            self._terminal = os.open("/dev/tty", os.O_RDWR)
            self._modes = termios.tcgetattr(self._terminal)
        # With `simpul lock ... &`, this program is in the background itself until the user enters `fg`.
        while os.tcgetpgrp(self._terminal) not in (os.getpgrp(), self.id):
            ended, status = os.waitpid(self.id, os.WNOHANG)
            if ended:
                return status
            time.sleep(_POLL_INTERVAL_S)
        _set_foreground(self._terminal, self.id)
        return None

    def _reclaim_terminal(self, code: int) -> None:
        if self._terminal is None or os.tcgetpgrp(self._terminal) != self.id:
            return
        _set_foreground(self._terminal, os.getpgrp())
        if code < 0:
            termios.tcsetattr(self._terminal, termios.TCSADRAIN, self._modes)
        if code == -signal.SIGINT:
            # Ctrl-C is also meant for the script that runs this program.
            os.killpg(os.getpgrp(), signal.SIGINT)


def start_thread_without_signals(target: Callable[[], None]) -> None:
    """Start a daemon thread that blocks all signals. Python runs handlers only in the main thread, which would stay
    in `waitpid` if the kernel delivered a signal to another thread.
    """
    before = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
    try:
        threading.Thread(target=target, daemon=True).start()
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def _set_foreground(terminal: int, group: int) -> None:
    """Makes a process group the foreground one. This also works from the background, where the kernel would otherwise
    stop this program.
    """
    before = signal.signal(signal.SIGTTOU, signal.SIG_IGN)
    try:
        os.tcsetpgrp(terminal, group)
    finally:
        signal.signal(signal.SIGTTOU, before)


def end(group: int, grace_s: float) -> None:
    """Ask the processes of a group, and those that they have started, to end. Kill those that still run after
    `grace_s`.
    """
    ends_at = time.monotonic() + grace_s
    groups = {group, *_descendant_groups(group)}
    _signal(groups, signal.SIGTERM)
    _signal(groups, signal.SIGCONT)
    while _signal(groups, 0) and time.monotonic() < ends_at:
        time.sleep(_POLL_INTERVAL_S)
    _signal(groups, signal.SIGKILL)


def _signal(groups: set[int], number: int) -> bool:
    """Sends a signal. Returns whether any process was there to receive it."""
    reached = False
    for group in groups:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.killpg(group, number)
            reached = True
    return reached


def _descendant_groups(process: int) -> set[int]:
    """The process groups of its descendants: an interactive shell creates one for each job."""
    children: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)
    for ids in _processes():
        child, parent, group = map(int, ids)
        children[parent].append((child, group))
    found: set[int] = set()
    below = [process]
    while below:
        for child, group in children[below.pop()]:
            below.append(child)
            found.add(group)
    return found


def _processes() -> Iterator[list[str]]:
    """The id, the parent and the group of each process."""
    if not os.path.exists("/proc/self/stat"):
        with contextlib.suppress(OSError):
            ps = ["ps", "-A", "-o", "pid=", "-o", "ppid=", "-o", "pgid="]
            yield from map(
                str.split, subprocess.run(ps, capture_output=True, text=True, check=False).stdout.splitlines()
            )
        return
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            yield [stat.parent.name, *stat.read_text(errors="replace").rpartition(")")[2].split()[1:3]]

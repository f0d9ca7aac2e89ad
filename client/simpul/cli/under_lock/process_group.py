"""Runs a command in its own process group: starts it, forwards signals, lends it the terminal and waits for it."""

from __future__ import annotations

import contextlib
import math
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from types import FrameType

from simpul.cli.subprocesses import command_processes
from simpul.cli.subprocesses.start import start_like_shell
from simpul.cli.under_lock import background_processes, terminal
from simpul.cli.under_lock.lock_exits import report
from simpul.cli.under_lock.lock_holding import OWNER_VARIABLE
from simpul.common.host.process_table import Process

assert sys.platform != "win32"  # noqa: S101 - for mypy

_STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT, signal.SIGQUIT)
FORWARDED = (*_STOP_SIGNALS, signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2, signal.SIGWINCH)
_TERMINAL_SIGNALS = (signal.SIGINT, signal.SIGQUIT, signal.SIGHUP)
_POLL_INTERVAL_S = 0.02
_BROADCAST_WAIT_S = 0.2
"""How long a SIGTERM is held back, to learn whether its sender has sent it to the command, too."""
_BROADCAST_VALID_S = 5.0
_REPORT_AFTER_S = 0.2
_DETACH_WAIT_S = 2.0
"""How long a process that was just forked may take to run `nohup`."""
_PR_SET_CHILD_SUBREAPER = 36


def processes_of(group: int, session: int, variables: Mapping[str, str]) -> command_processes.CommandProcesses:
    return command_processes.CommandProcesses(group, session, f"{OWNER_VARIABLE}={variables[OWNER_VARIABLE]}")


class ProcessGroup:
    """The running command. Create this before the process has other threads, because it runs code between fork and
    exec.
    """

    def __init__(self, command: Sequence[str], variables: Mapping[str, str], before_exec: Callable[[], object]) -> None:
        """Start the command with further environment variables. Raises OSError if there is no such command."""
        self.has_ended = False
        self.stop_signal: int | None = None
        """The last signal that asked the command to stop. SIGHUP and SIGUSR1 may ask for a reload instead."""
        self._was_lent_terminal = False
        self._received_signals: set[int] = set()
        self._broadcast_at = -math.inf
        self._signalled_groups: set[int] = set()
        self._background = background_processes.BackgroundDetector()
        if OWNER_VARIABLE in os.environ:
            _adopt_orphans()
        # Blocks signals until they can be forwarded to the command.
        before = signal.pthread_sigmask(signal.SIG_BLOCK, FORWARDED)
        self._terminal: terminal.Terminal | None = None
        with contextlib.suppress(OSError):
            self._terminal = terminal.Terminal()

        def prepare() -> None:
            os.setpgrp()
            if self._terminal:
                self._terminal.watch_own_group()
            before_exec()
            signal.pthread_sigmask(signal.SIG_SETMASK, before)

        try:
            self._process = start_like_shell(command, env={**os.environ, **variables}, preexec_fn=prepare)
            self.id = self._process.pid
            self.processes = processes_of(self.id, os.getsid(0), variables)
            self._signalled_groups.add(self.id)
            for number in FORWARDED:
                signal.signal(number, self._forward)
        except OSError:
            if self._terminal:
                self._terminal.stop_watching()
            raise
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, before)
        # Ctrl-Z would stop only this process, and leave the command running.
        signal.signal(signal.SIGTSTP, lambda *_: None)

    def record_broadcast(self) -> None:
        """Records that a supervisor has sent SIGTERM to every process. Many services take a second one as an order to
        quit at once, so it is not forwarded.
        """
        self._broadcast_at = time.monotonic()

    def _forward(self, number: int, _: FrameType | None) -> None:
        self._received_signals.add(number)
        if number in _STOP_SIGNALS:
            self.stop_signal = number
        if number == signal.SIGTERM and self._is_broadcast():
            self._broadcast_at = -math.inf
            self._signalled_groups |= {process.group for process in self.processes.running()}
        else:
            command_processes.signal_groups(tuple(self._signalled_groups), number)
        if number in _STOP_SIGNALS:  # a suspended process would not act on it
            command_processes.signal_groups(tuple(self._signalled_groups), signal.SIGCONT)

    def _is_broadcast(self) -> bool:
        received_at = time.monotonic()
        while self._broadcast_at < received_at - _BROADCAST_VALID_S:
            if time.monotonic() >= received_at + _BROADCAST_WAIT_S:
                return False
            time.sleep(_POLL_INTERVAL_S)
        return True

    def wait(self) -> int:
        """Wait for the end of the command's work. Returns the exit code as shells do: 128 + N for signal N."""
        self._process.returncode = code = self._wait_for_command()
        if self._terminal:
            self._terminal.stop_watching()
        if not self._was_stopped(code) and code - 128 in (*FORWARDED, signal.SIGKILL):
            self._wait_for_foreground_processes(code)
        # A wrapper script that a signal has ended leaves its service running.
        if self._was_stopped(code):
            self._wait_for_remaining_processes()
        self.has_ended = True
        if self._terminal:
            self._terminal.reclaim(self.id, code)
        return code if code >= 0 else 128 - code

    def _was_stopped(self, code: int) -> bool:
        """An exit code of 128 + N alone shows nothing: a script may pass on that of any program that it has run."""
        if self.stop_signal or code < 0 or code - 128 in self._received_signals:
            return True
        # A terminal signals only the process group that it was lent to.
        return self._was_lent_terminal and code - 128 in _TERMINAL_SIGNALS

    def _wait_for_foreground_processes(self, code: int) -> None:
        """The exit code may be that of an inner wrapper, whose service still runs. Returns early at a stop signal."""
        decide_at = time.monotonic() + _DETACH_WAIT_S
        awaited_ids: set[int] = set()
        for processes in self.processes.poll():
            _reap_children()
            foreground = self._foreground(processes, awaited_ids)
            # A process that forks and exits during a scan hides its child from that scan.
            foreground = foreground or self._foreground(self.processes.running(), awaited_ids)
            if not foreground or self.stop_signal:
                return
            if not awaited_ids and time.monotonic() >= decide_at:
                # A service may ignore signals later, while it shuts down.
                awaited_ids = {process.id for process in foreground}
                report(
                    f"the command exited with {code}, so {signal.Signals(code - 128).name} may have ended a script "
                    f"whose work still runs. The lock is held until these processes have ended: {_names(foreground)}. "
                    "Start a process with setsid if it should outlive the lock"
                )

    def _foreground(self, processes: list[Process], awaited_ids: set[int]) -> list[Process]:
        ids = awaited_ids | self._background.foreground_ids(processes)
        return [process for process in processes if process.id in ids]

    def _wait_for_remaining_processes(self) -> None:
        report_at = time.monotonic() + _REPORT_AFTER_S
        for processes in self.processes.poll():
            _reap_children()
            # A process gets the stop signal from its parent, unless that has ended.
            ids = {process.id for process in processes}
            orphaned = {process.group for process in processes if process.parent not in ids} - self._signalled_groups
            self._signalled_groups |= orphaned
            if self.stop_signal:
                command_processes.signal_groups(orphaned, self.stop_signal)
                command_processes.signal_groups(orphaned, signal.SIGCONT)
            if time.monotonic() >= report_at:
                report_at = math.inf
                names = _names(processes)
                report(f"the command was stopped. The lock is held until these processes have ended: {names}")

    def _wait_for_command(self) -> int:
        """Also reaps the other children, which include all orphans if this is the first process of a container."""
        tty, wants_terminal = self._terminal, False
        while True:
            child, status = os.waitpid(-1, os.WUNTRACED | (os.WNOHANG if wants_terminal else 0))
            if not child:
                if tty and not tty.lend(self.id):
                    time.sleep(_POLL_INTERVAL_S)
                else:
                    wants_terminal = False
                    self._was_lent_terminal = True
                    command_processes.signal_groups([self.id], signal.SIGCONT)
            elif not os.WIFSTOPPED(status):
                if child == self.id:
                    return os.waitstatus_to_exitcode(status)
            elif child == self.id or (tty and child == tty.detector):
                if os.WSTOPSIG(status) in terminal.ACCESS_SIGNALS:
                    wants_terminal = True
                # `top` reacts to the terminal's signals with SIGSTOP, which would block the terminal for good.
                elif os.WSTOPSIG(status) != signal.SIGSTOP or (tty and tty.belongs_to(self.id)):
                    command_processes.signal_groups([self.id], signal.SIGCONT)


def _names(processes: list[Process]) -> str:
    return ", ".join(f"{process.id} ({process.name})" for process in processes)


def _reap_children() -> None:
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def _adopt_orphans() -> None:
    """Keeps the command's orphans among the descendants of this process, where an outer `simpul lock` finds them."""
    if sys.platform == "linux":
        with contextlib.suppress(ImportError, OSError):  # a Python without ctypes, or a statically linked one
            import ctypes  # noqa: PLC0415

            ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, ctypes.c_ulong(1))


def start_thread_without_signals(target: Callable[[], None]) -> threading.Thread:
    """Start a daemon thread that blocks all signals. Python runs handlers only in the main thread, which would stay
    in `waitpid` if the kernel delivered a signal to another thread.
    """
    before = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
    try:
        thread = threading.Thread(target=target, daemon=True)
        thread.start()
        return thread
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)

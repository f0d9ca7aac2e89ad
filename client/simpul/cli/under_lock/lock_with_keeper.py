"""`simpul lock` on systems that can fork.

This takes two processes. The called process runs the command. Its child process, the keeper, holds the lock. Each
notices when the other is gone, and then ends the command. So the command never runs without the lock, even if one of
the processes is killed.

The keeper sends the hold's environment variables as a line of JSON, and later a byte if every process got SIGTERM. The
runner sends numbers: the command's process group before each attempt to execute it, and then the outcome.
"""

from __future__ import annotations

import gc
import json
import os
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import NoReturn

from msgspec.structs import replace

from simpul.blocking import Held, Simpul
from simpul.cli.subprocesses.start import exit_code_for_start
from simpul.cli.under_lock import process_group
from simpul.cli.under_lock.lock_exits import EXIT_LOST, EXIT_NOT_GRANTED, report, report_lock_lost
from simpul.cli.under_lock.lock_holding import run_while_held, variables_of
from simpul.common.clock import steady_s
from simpul.lock.options import LockOptions

assert sys.platform != "win32"  # noqa: S101 - for mypy

_GRACE_SHARE = 1 / 10
"""Share of the lease between SIGTERM and SIGKILL. The keeper gives the lock up when a fifth of the lease is left, so
SIGKILL comes in time."""
_MESSAGE = struct.Struct("!q")
_SUCCEEDED, _FAILED = 0, -1


def run(sp: Simpul, command: tuple[str, ...], options: LockOptions) -> int:
    """Run the command with the lock. Returns the exit code."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # if the caller ignores it, exit codes are discarded
    if os.getpid() == 1:  # the first process of a container gets only the signals that it handles
        signal.signal(signal.SIGTERM, lambda number, _: os._exit(128 + number))
    connection, keeper_connection = socket.socketpair()
    # At exit, Python would search all loaded modules for garbage, which takes a fifth of a short run's CPU time.
    # Commands that load the user's code must not do this, because frozen objects may never be finalized.
    gc.freeze()
    keeper = os.fork()
    if keeper == 0:
        connection.close()
        _Keeper(keeper_connection, sp, command, options).run()
    keeper_connection.close()
    with connection:
        return _run_command(keeper, connection, command, options)


def _run_command(keeper: int, connection: socket.socket, command: tuple[str, ...], options: LockOptions) -> int:
    with connection.makefile("rb", buffering=0) as lines:
        variables = lines.readline()
    if not variables:
        return _exit_code(keeper)
    try:
        running = process_group.ProcessGroup(
            command, json.loads(variables), before_exec=lambda: connection.sendall(_MESSAGE.pack(os.getpid()))
        )
    except OSError as error:
        return _finish(keeper, connection, exit_code_for_start(error, "lock", options.names[0], command))

    def watch_keeper() -> None:
        while _receive(connection, 1):
            running.record_broadcast()
        if not running.has_ended:
            running.processes.end(options.ttl * _GRACE_SHARE)

    watcher = process_group.start_thread_without_signals(watch_keeper)
    code = running.wait()
    stop_signal = running.stop_signal  # a later one has not stopped the command
    if code == 0 and options.once is not None and not stop_signal:
        # In an outage, the keeper needs up to a minute to record the period. It can do that alone.
        signal.signal(signal.SIGINT, signal.SIG_DFL)
    code = _finish(keeper, connection, code)
    watcher.join()
    if code == 0 and options.once is not None and stop_signal:
        report(
            f"warning: {command[0]} exited with 0 after {signal.Signals(stop_signal).name}, so {options.once} "
            "counts as done. A command that stops before its work is done must exit with another code, such as 143."
        )
    return code


def _finish(keeper: int, connection: socket.socket, code: int) -> int:
    """Waits for the release, because a supervisor kills the keeper once this process has ended."""
    _send(connection, _MESSAGE.pack(_FAILED if code else _SUCCEEDED))
    keeper_code = _exit_code(keeper)
    return code or keeper_code


def _send(connection: socket.socket, data: bytes) -> None:
    """Sends data, unless the other process is gone. `_receive` reports that."""
    with suppress(ConnectionError):
        connection.sendall(data)


def _receive(connection: socket.socket, size: int) -> bytes:
    """Returns `size` bytes, or none if the other process is gone."""
    try:
        return connection.recv(size, socket.MSG_WAITALL)
    except ConnectionError:
        return b""


def _exit_code(process: int) -> int:
    try:
        code = os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])
    except ChildProcessError:  # it has ended before the command, and was reaped then
        return EXIT_LOST
    return code if code >= 0 else EXIT_LOST


class _Keeper:
    """Holds the lock until the command has ended."""

    def __init__(self, runner: socket.socket, sp: Simpul, command: tuple[str, ...], options: LockOptions) -> None:
        self._runner = runner
        self._sp = sp
        self._command = command
        self._options = options
        self._is_granted = False
        self._session = os.getsid(0)

    def run(self) -> NoReturn:
        """Runs the keeper, and ends its process."""
        # The keeper outlasts the command, also if a signal goes to the shell's job or to every process of a service.
        os.setsid()
        for number in process_group.FORWARDED:
            signal.signal(number, signal.SIG_IGN)
        signal.signal(signal.SIGTERM, lambda *_: None)  # the canary would inherit SIG_IGN
        is_lost, loss_notifier = socket.socketpair()
        threading.Thread(target=self._exit_with_runner, daemon=True).start()
        options = replace(self._options, on_lost=lambda _: loss_notifier.sendall(b"."))
        os._exit(run_while_held(self._sp, options, lambda held: 0 if self._keep(held, is_lost) else EXIT_LOST))

    def _exit_with_runner(self) -> None:
        """Ends the keeper if the other process ends. Nothing is sent before the lock is granted, so anything readable
        means that the other process is gone.
        """
        select.select([self._runner], [], [])
        if not self._is_granted:
            os._exit(EXIT_NOT_GRANTED)

    def _keep(self, held: Held, is_lost: socket.socket) -> bool:
        """Holds the lock until the command has ended, by itself or because the lock was lost. Returns whether the
        command succeeded.
        """
        self._is_granted = True
        variables, processes = variables_of(held), None
        with self._canary():
            _send(self._runner, json.dumps(variables).encode() + b"\n")
            while self._runner in select.select([self._runner, is_lost] if processes else [self._runner], [], [])[0]:
                if not (message := _receive(self._runner, _MESSAGE.size)):
                    break
                number: int = _MESSAGE.unpack(message)[0]
                if number in (_SUCCEEDED, _FAILED):
                    return number == _SUCCEEDED
                processes = process_group.processes_of(number, self._session, variables)
        if processes is None:
            return False
        processes.end(min(self._options.ttl * _GRACE_SHARE, max(held._ends_at - steady_s(), 0) / 2))
        if held.lost.is_set():
            report_lock_lost(self._options.names[0], self._command)
        # A process of another user cannot be killed, and keeps the lock.
        for _ in processes.poll():
            if held.lost.is_set():
                break
        return False

    @contextmanager
    def _canary(self) -> Iterator[None]:
        """Runs an idle process, and notifies the runner if SIGTERM ends it: then the command has got that signal, too.
        The keeper's own signals do not show this, because `pkill simpul` reaches it without reaching the command.
        """
        try:
            canary = subprocess.Popen(["/bin/cat"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        except OSError:
            yield  # every signal is forwarded
            return

        def watch() -> None:
            if canary.wait() == -signal.SIGTERM:
                _send(self._runner, b".")

        threading.Thread(target=watch, daemon=True).start()
        with canary:
            yield
            canary.kill()

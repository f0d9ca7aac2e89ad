"""`simpul lock` on systems that can fork.

This takes two processes. The called process runs the command. Its child process, the keeper, holds the lock. Each
notices when the other is gone, and then ends the command. So the command never runs without the lock, even if one of
the processes is killed.
"""

from __future__ import annotations

import os
import select
import socket
import struct
import sys
import threading

from msgspec.structs import replace

from simpul.blocking import Held, Simpul
from simpul.cli import process_group
from simpul.cli.lock_exits import EXIT_LOST, EXIT_NOT_GRANTED, exit_code_for_start, report_lock_lost
from simpul.cli.lock_holding import run_while_held
from simpul.common.clock import steady_s
from simpul.lock.hold import LockOptions

assert sys.platform != "win32"  # noqa: S101 - for mypy

_GRACE_SHARE = 1 / 10
"""Share of the lease between SIGTERM and SIGKILL. The keeper gives the lock up when a fifth of the lease is left, so
SIGKILL comes in time."""
_GROUP = struct.Struct("!q")
"""The message that the keeper gets when the command begins, and when it has ended."""
_SUCCEEDED, _FAILED = b"+", b"-"


def run(sp: Simpul, command: tuple[str, ...], options: LockOptions) -> int:
    """Run the command with the lock. Returns the exit code."""
    connection, keeper_connection = socket.socketpair()
    keeper = os.fork()
    if keeper == 0:
        connection.close()
        os._exit(_Keeper(keeper_connection, sp, command, options).run())
    keeper_connection.close()
    if not connection.recv(1):
        return _exit_code(keeper)
    try:
        running = process_group.ProcessGroup(command, before_exec=lambda: connection.sendall(_GROUP.pack(os.getpid())))
    except OSError as error:
        code = exit_code_for_start(error, options.names[0], command)
    else:

        def end_without_keeper() -> None:
            if not connection.recv(1) and not running.has_ended:
                process_group.end(running.id, options.ttl * _GRACE_SHARE)

        process_group.start_thread_without_signals(end_without_keeper)
        code = running.wait()
    connection.sendall(_FAILED if code else _SUCCEEDED)
    return code or _exit_code(keeper)


def _exit_code(process: int) -> int:
    code = os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])
    return code if code >= 0 else EXIT_LOST


class _Keeper:
    """Holds the lock until the command has ended."""

    def __init__(self, runner: socket.socket, sp: Simpul, command: tuple[str, ...], options: LockOptions) -> None:
        self._runner = runner
        self._sp = sp
        self._command = command
        self._options = options
        self._is_granted = False

    def run(self) -> int:
        """Run the keeper. Returns its exit code."""
        # The keeper must not be ended together with the other process, neither by Ctrl-C nor by a SIGKILL for the
        # shell's job.
        os.setsid()
        is_lost, loss_notifier = socket.socketpair()
        threading.Thread(target=self._exit_with_runner, daemon=True).start()
        options = replace(self._options, on_lost=lambda _: loss_notifier.sendall(b"."))
        return run_while_held(self._sp, options, lambda held: 0 if self._keep(held, is_lost) else EXIT_LOST)

    def _exit_with_runner(self) -> None:
        """Ends the keeper if the other process ends. Nothing is sent before the lock is granted, so anything readable
        means that the other process is gone.
        """
        if not self._runner.recv(1, socket.MSG_PEEK) and not self._is_granted:
            os._exit(EXIT_NOT_GRANTED)

    def _keep(self, held: Held, is_lost: socket.socket) -> bool:
        """Holds the lock until the command has ended, by itself or because the lock was lost. Returns whether the
        command succeeded.
        """
        self._is_granted = True
        self._runner.sendall(b".")
        group = self._runner.recv(_GROUP.size, socket.MSG_WAITALL)
        if len(group) < _GROUP.size:
            return False
        readable, _, _ = select.select([self._runner, is_lost], [], [])
        if is_lost in readable:
            report_lock_lost(self._options.names[0], self._command)
        elif outcome := self._runner.recv(1):
            return outcome == _SUCCEEDED
        process_group.end(
            _GROUP.unpack(group)[0], min(self._options.ttl * _GRACE_SHARE, max(held._ends_at - steady_s(), 0) / 2)
        )
        return False

"""`simpul lock` on Windows, which has neither fork nor process groups.

One process holds the lock and runs the command. Both are in a job object, and so is all that the command starts.
Windows ends them together if this process is killed. So the command never runs without the lock.
"""

from __future__ import annotations

import ctypes
import os
import shutil
import signal
import subprocess
from threading import Event
from typing import Any

from msgspec.structs import replace

from simpul.blocking import Held, Simpul
from simpul.cli.under_lock.lock_exits import EXIT_LOST, exit_code_for_start, report_lock_lost
from simpul.cli.under_lock.lock_holding import run_while_held, variables_of
from simpul.lock.options import LockOptions

_POLL_INTERVAL_S = 0.02
_EXTENDED_LIMIT_INFORMATION = 9
_KILL_ON_JOB_CLOSE = 0x2000


class _Limits(ctypes.Structure):
    """JOBOBJECT_EXTENDED_LIMIT_INFORMATION."""

    _fields_ = (
        ("times", ctypes.c_int64 * 2),
        ("flags", ctypes.c_uint32),
        ("working_set", ctypes.c_size_t * 2),
        ("processes", ctypes.c_uint32),
        ("affinity", ctypes.c_size_t),
        ("classes", ctypes.c_uint32 * 2),
        ("io", ctypes.c_uint64 * 6),
        ("memory", ctypes.c_size_t * 4),
    )


class _Job:
    """This process and all that it starts from now on. Its methods raise OSError."""

    def __init__(self, windows: Any) -> None:
        """`windows`: ctypes, with the names that it has only there."""
        self._windows = windows
        self._kernel = kernel = windows.WinDLL("kernel32", use_last_error=True)
        kernel.CreateJobObjectW.restype = kernel.GetCurrentProcess.restype = ctypes.c_void_p
        self._handle = ctypes.c_void_p(self._checked(kernel.CreateJobObjectW(None, None)))
        self._limit(_KILL_ON_JOB_CLOSE)
        self._checked(kernel.AssignProcessToJobObject(self._handle, ctypes.c_void_p(kernel.GetCurrentProcess())))

    def end(self, exit_code: int) -> None:
        """Terminate all processes, including this one."""
        self._checked(self._kernel.TerminateJobObject(self._handle, exit_code))

    def detach(self) -> None:
        """Let processes outlive this one."""
        self._limit(0)

    def _limit(self, flags: int) -> None:
        limits = _Limits(flags=flags)
        arguments = (self._handle, _EXTENDED_LIMIT_INFORMATION, ctypes.pointer(limits), ctypes.sizeof(limits))
        self._checked(self._kernel.SetInformationJobObject(*arguments))

    def _checked(self, result: int) -> int:
        if not result:
            raise self._windows.WinError(self._windows.get_last_error())
        return result


def run(sp: Simpul, command: tuple[str, ...], options: LockOptions) -> int:
    """Run the command with the lock. Returns the exit code."""
    is_lost = Event()

    def work(held: Held) -> int:
        os.environ.update(variables_of(held))
        try:
            return _run_until(is_lost, options.names[0], command)
        except OSError as error:
            return exit_code_for_start(error, options.names[0], command)

    return run_while_held(sp, replace(options, on_lost=lambda _: is_lost.set()), work)


def _run_until(is_lost: Event, name: str, command: tuple[str, ...]) -> int:
    """Runs the command to its end, or until the lock is lost. Raises OSError."""
    job = _Job(ctypes) if hasattr(ctypes, "WinDLL") else None
    # Ctrl-C and Ctrl-Break reach every process of the console. The command decides whether it ends.
    for number in (signal.SIGINT, getattr(signal, "SIGBREAK", signal.SIGINT)):
        signal.signal(number, lambda *_: None)
    # Without `which`, only programs whose names end in .exe are found.
    process = subprocess.Popen([shutil.which(command[0]) or command[0], *command[1:]])
    while (code := process.poll()) is None:
        if is_lost.wait(_POLL_INTERVAL_S):
            process.kill()
            process.wait()
            report_lock_lost(name, command)
            if job:
                job.end(EXIT_LOST)
            return EXIT_LOST
    if job:
        job.detach()
    return code

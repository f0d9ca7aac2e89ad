"""Takes from Python on Linux what it lacks on Windows, and imitates a job object by a process group.

For Simpul's own modules, `sys.platform` is "win32".
Every program with this folder in PYTHONPATH runs this first. Start it in a session of its own.
"""

import asyncio  # noqa: F401 - it chooses by sys.platform what it uses
import ctypes
import os
import select
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace

_killpg, _kill = os.killpg, signal.SIGKILL
_KILL_ON_JOB_CLOSE = 0x2000
_flags = []


class _Platform(str):
    """Other packages still see Linux, because they would import modules that only Windows has."""

    __hash__ = str.__hash__

    def __eq__(self, other):
        return other == self._seen_by(sys._getframe(1))

    def __ne__(self, other):
        return other != self._seen_by(sys._getframe(1))

    def _seen_by(self, frame):
        return "win32" if frame.f_globals.get("__name__", "").startswith("simpul") else "linux"


def _set_information(job, kind, limits, size):
    assert (kind, size) == (9, 144), "JobObjectExtendedLimitInformation of a 64-bit system"
    _flags.append(int.from_bytes(bytes(limits.contents)[16:20], "little"))
    return 1


def _process_group():
    """The live processes of this process group. They stand for those of the job, and for those of the console."""
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(OSError):
            state, _, group = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[:3]
            if state != "Z" and int(group) == os.getpid():
                yield pid


def _list_job(job, kind, found, size, returned_size):
    assert kind == 3, "JobObjectBasicProcessIdList"
    found.contents.listed = _list_console(found.contents.ids, size)
    return 1


def _list_console(ids, size):
    pids = list(_process_group())
    ids[: len(pids)] = pids
    return len(pids)


_kernel = SimpleNamespace(
    CreateJobObjectW=lambda *_: 7,
    GetCurrentProcess=lambda: -1,
    OpenProcess=lambda *_: None,
    QueryInformationJobObject=_list_job,
    GetConsoleProcessList=_list_console,
    SetInformationJobObject=_set_information,
    AssignProcessToJobObject=lambda *_: _flags == [_KILL_ON_JOB_CLOSE],
    TerminateJobObject=lambda *_: _killpg(os.getpid(), _kill),
)
subprocess.Popen.kill = lambda process: os.kill(process.pid, _kill)
ctypes.WinDLL = lambda *_, **__: _kernel
sys.platform = _Platform(sys.platform)

for module, names in (
    (os, "fork register_at_fork setsid setpgrp getpgrp killpg tcgetpgrp tcsetpgrp waitid getuid geteuid WUNTRACED"),
    (signal, "SIGHUP SIGQUIT SIGUSR1 SIGUSR2 SIGWINCH SIGKILL SIGSTOP SIGCONT SIGTSTP SIGTTIN pthread_sigmask"),
    (select, "poll epoll POLLIN POLLRDHUP"),
    (time, "clock_gettime CLOCK_MONOTONIC CLOCK_BOOTTIME"),
):
    for name in names.split():
        delattr(module, name)
sys.modules.update(dict.fromkeys(("termios", "tty", "pty", "fcntl", "pwd", "grp", "resource")))

"""Kills the processes that jobs have started, so that none works beside its job's next run. Windows is not supported.

The caller ends with them. Otherwise a job would take the death of its command for the end of the work, and continue.
"""

from __future__ import annotations

import os
import signal
import stat
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import NoReturn

from simpul.common.process_table import Process, descendants_of, list_processes

_SCANS_MAX = 10
"""A process of another user cannot be suspended, and may keep starting new ones."""
_PROMPT_SWITCH_S = 0.0001
_NO_SWITCH_S = 60.0
_STDOUT, _STDERR = 1, 2


def exit_with_descendants(exit_code: int) -> NoReturn:
    """Skips the exit handlers, and spares log filters and the descendants that have called `setsid`."""
    try:
        if sys.platform != "win32" and hasattr(os, "getsid"):
            # Each read of the process table releases the GIL, and must get it back from the busy threads.
            sys.setswitchinterval(_PROMPT_SWITCH_S)
            descendants: set[int] = set()
            for _ in range(_SCANS_MAX):
                candidates = [process for process in _others_with_same(os.getsid) if not _is_log_filter(process.id)]
                family = descendants_of([os.getpid()], candidates)
                found = {process.id for process in family} - descendants
                if not found:
                    break
                # A suspended process starts no other, and the job that waits for it notices nothing.
                _signal_all(found, signal.SIGSTOP)
                descendants |= found
            sys.setswitchinterval(_NO_SWITCH_S)
            _signal_all(descendants, signal.SIGKILL)
    finally:
        os._exit(exit_code)


def kill_own_group_unless_alone() -> None:
    """For a child of `--processes`. One without other processes in its group lives on, and runs its exit handlers."""
    if sys.platform != "win32" and hasattr(os, "killpg"):
        others = {process.id for process in _others_with_same(os.getpgid)}
        if others - {_fork_server_pid()}:
            os.killpg(os.getpgrp(), signal.SIGKILL)


def _others_with_same(id_of: Callable[[int], int]) -> list[Process]:
    """The live processes that share this one's session or group, as `id_of` returns it."""
    own_id = id_of(0)
    excluded = {os.getpid(), _resource_tracker_pid()}

    def is_member(pid: int) -> bool:
        with suppress(OSError):  # it has ended
            return pid not in excluded and id_of(pid) == own_id
        return False

    return [process for process in list_processes(is_member) if not process.is_zombie]


def _is_log_filter(pid: int) -> bool:
    """Whether that process reads the worker's output, as after a script's `exec > >(tee log)`. Only Linux shows it."""
    with suppress(OSError):
        stdin = os.stat(f"/proc/{pid}/fd/0")
        if stat.S_ISFIFO(stdin.st_mode):
            return any(os.path.samestat(stdin, os.fstat(output)) for output in (_STDOUT, _STDERR))
    return False


def _resource_tracker_pid() -> int | None:
    """This process of `multiprocessing` frees shared memory and semaphores after the others have ended."""
    tracker = getattr(sys.modules.get("multiprocessing.resource_tracker"), "_resource_tracker", None)
    return getattr(tracker, "_pid", None)


def _fork_server_pid() -> int | None:
    """This process of `multiprocessing` outlives its pools, and runs no work itself."""
    server = getattr(sys.modules.get("multiprocessing.forkserver"), "_forkserver", None)
    return getattr(server, "_forkserver_pid", None)


def _signal_all(pids: set[int], number: int) -> None:
    for pid in pids:
        with suppress(ProcessLookupError, PermissionError):
            os.kill(pid, number)

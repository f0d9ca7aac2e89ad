"""Runs each command in a job object of its own. Windows ends its processes if the worker is killed."""

from __future__ import annotations

import ctypes
import os
import subprocess
import time
from collections.abc import Mapping, Sequence
from typing import IO, Any

from simpul.cli.subprocesses.start import with_program_path
from simpul.cli.subprocesses.windows_job import Job

_CREATE_SUSPENDED = 0x4
_CREATE_NEW_PROCESS_GROUP = 0x200
_EXIT_TERMINATED = 1
_POLL_S = 0.02


class RunningCommand:
    def __init__(self, process: subprocess.Popen[bytes], job: Job) -> None:
        self.process = process
        self._job = job

    def terminate(self) -> None:
        """Ends all processes of the command, and waits until they are gone."""
        self._job.end(_EXIT_TERMINATED)
        self.process.wait()
        while self._job.process_ids():
            time.sleep(_POLL_S)

    def release(self) -> None:
        """Lets the remaining processes outlive the worker."""
        self._job.detach()
        self._job.close()


class Launcher:
    def start(self, command: Sequence[str], variables: Mapping[str, str], stdin: IO[bytes]) -> RunningCommand:
        """Raises OSError. The command is suspended until it is in its job, so that none of its children escapes."""
        process = subprocess.Popen(
            with_program_path(command),
            env={**os.environ, **variables},
            stdin=stdin,
            stderr=subprocess.PIPE,
            creationflags=_CREATE_NEW_PROCESS_GROUP | _CREATE_SUSPENDED,  # a new group gets no Ctrl-C
        )
        handle = int(process._handle)  # type: ignore[attr-defined]
        try:
            job = Job(ctypes, handle)
            _resume(ctypes, handle)
        except OSError:
            with process:
                process.kill()
            raise
        return RunningCommand(process, job)


def _resume(windows: Any, process_handle: int) -> None:
    """Popen closes the handle of the first thread, which ResumeThread would need. `windows` is ctypes on Windows."""
    ntdll = windows.windll.ntdll
    if status := ntdll.NtResumeProcess(ctypes.c_void_p(process_handle)):
        raise windows.WinError(ntdll.RtlNtStatusToDosError(status))

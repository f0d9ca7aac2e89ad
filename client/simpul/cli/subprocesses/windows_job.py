"""A job object of Windows: a set of processes that can be listed and ended together."""

from __future__ import annotations

import ctypes
import os
from pathlib import PureWindowsPath
from typing import Any

_PROCESS_ID_LIST = 3
_EXTENDED_LIMIT_INFORMATION = 9
_KILL_ON_JOB_CLOSE = 0x2000
_QUERY_LIMITED_INFORMATION = 0x1000
_PROCESSES_MAX = 16_384
_PATH_CHARACTERS_MAX = 32_768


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


class _ProcessIds(ctypes.Structure):
    """JOBOBJECT_BASIC_PROCESS_ID_LIST."""

    _fields_ = (("assigned", ctypes.c_uint32), ("listed", ctypes.c_uint32), ("ids", ctypes.c_size_t * _PROCESSES_MAX))


class Job:
    """A process, by default this one, and all that it starts from now on. Its methods raise OSError."""

    def __init__(self, windows: Any, process_handle: int | None = None) -> None:
        """`windows`: ctypes, with the names that it has only there."""
        self._windows = windows
        self._kernel = kernel = windows.WinDLL("kernel32", use_last_error=True)
        for returns_handle in (kernel.CreateJobObjectW, kernel.GetCurrentProcess, kernel.OpenProcess):
            returns_handle.restype = ctypes.c_void_p
        self._handle = ctypes.c_void_p(self._checked(kernel.CreateJobObjectW(None, None)))
        self._limit(_KILL_ON_JOB_CLOSE)
        process = ctypes.c_void_p(kernel.GetCurrentProcess() if process_handle is None else process_handle)
        self._checked(kernel.AssignProcessToJobObject(self._handle, process))

    def process_ids(self) -> set[int]:
        found = _ProcessIds()
        arguments = (self._handle, _PROCESS_ID_LIST, ctypes.pointer(found), ctypes.sizeof(found), None)
        self._checked(self._kernel.QueryInformationJobObject(*arguments))
        return set(found.ids[: found.listed])

    def others_in_console(self) -> set[int]:
        """The ids of the job's other processes that share this console. Ctrl-C reaches only those."""
        in_job, in_console = self.process_ids(), (ctypes.c_uint32 * _PROCESSES_MAX)()
        count = self._kernel.GetConsoleProcessList(in_console, _PROCESSES_MAX)  # 0 without a console
        shared = in_job & set(in_console[:count])
        return shared - {os.getpid()}

    def program_of(self, process_id: int) -> str:
        """The file name of a process's program, or "unknown" if the process has ended or may not be inspected."""
        path, size = ctypes.create_unicode_buffer(_PATH_CHARACTERS_MAX), ctypes.c_uint32(_PATH_CHARACTERS_MAX)
        if process := ctypes.c_void_p(self._kernel.OpenProcess(_QUERY_LIMITED_INFORMATION, False, process_id)):
            self._kernel.QueryFullProcessImageNameW(process, 0, path, ctypes.pointer(size))
            self._kernel.CloseHandle(process)
        return PureWindowsPath(path.value).name or "unknown"

    def end(self, exit_code: int) -> None:
        """Terminate all processes, including this one if it is in the job."""
        self._checked(self._kernel.TerminateJobObject(self._handle, exit_code))

    def detach(self) -> None:
        """Let processes outlive this one."""
        self._limit(0)

    def close(self) -> None:
        """Terminates the processes, unless they are detached."""
        self._kernel.CloseHandle(self._handle)

    def _limit(self, flags: int) -> None:
        limits = _Limits(flags=flags)
        arguments = (self._handle, _EXTENDED_LIMIT_INFORMATION, ctypes.pointer(limits), ctypes.sizeof(limits))
        self._checked(self._kernel.SetInformationJobObject(*arguments))

    def _checked(self, result: int) -> int:
        if not result:
            raise self._windows.WinError(self._windows.get_last_error())
        return result

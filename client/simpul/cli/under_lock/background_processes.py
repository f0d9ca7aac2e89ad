"""Distinguishes the processes that a script has started in the background from those that it was waiting for.

`nohup` makes a process ignore SIGHUP. `&` in a script makes it ignore SIGINT and SIGQUIT, and opens /dev/null as its
standard input. Only Linux shows these marks.
"""

from __future__ import annotations

import fcntl
import os
import signal
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from simpul.common.host.process_table import Process

assert sys.platform != "win32"  # noqa: S101 - for mypy

_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT)
_ALWAYS_IGNORE_SIGQUIT = ("bash", "busybox")
_RESET_SIGNALS = ("bash", "node", "nodejs")
"""Node.js resets ignored signals when it starts, and Bash in a subshell."""


class _Marks(NamedTuple):
    ignores_signal: bool
    may_have_lost_signals: bool
    has_null_input: bool


class BackgroundDetector:
    """Create it before the command starts and signal handlers are set: what the whole command inherits is no mark."""

    def __init__(self) -> None:
        self._inherited = {number for number in _SIGNALS if signal.getsignal(number) == signal.SIG_IGN}
        with suppress(OSError):
            if os.path.samefile("/proc/self/fd/0", os.devnull):
                # The flag has no effect on /dev/null, but distinguishes this one from one that a shell opens.
                flagged = os.open(os.devnull, fcntl.fcntl(0, fcntl.F_GETFL) | os.O_APPEND)
                os.dup2(flagged, 0)
                os.close(flagged)

    def foreground_ids(self, processes: Sequence[Process]) -> set[int]:
        """Those processes that are known to lack the marks, and do not descend from one that `&` has started."""
        marks_by_id = {}
        for process in processes:
            with suppress(OSError, KeyError):  # it has ended, or the system does not show its signals
                marks_by_id[process.id] = self._marks(Path(f"/proc/{process.id}"))
        # A foreground process can read from /dev/null, too. So the input counts only if the signals prove nothing.
        input_counts = any(marks.has_null_input and marks.may_have_lost_signals for marks in marks_by_id.values())
        # Ignored signals alone say nothing about descendants: `time` and system() ignore SIGQUIT while they wait.
        background_ids = {
            process_id
            for process_id, marks in marks_by_id.items()
            if marks.has_null_input and (input_counts or marks.ignores_signal)
        }
        while child_ids := {process.id for process in processes if process.parent in background_ids} - background_ids:
            background_ids |= child_ids
        return {process_id for process_id, marks in marks_by_id.items() if not marks.ignores_signal} - background_ids

    def _marks(self, process: Path) -> _Marks:
        status = _fields(process / "status")
        ignored, handled = _signals_in(status["SigIgn"]), _signals_in(status["SigCgt"])
        program, has_null_input = status["Name"], False
        with suppress(OSError):  # it belongs to another user, or has closed its input
            program = (process / "exe").readlink().name.removesuffix(" (deleted)")
            is_inherited = int(_fields(process / "fdinfo/0")["flags"], 8) & os.O_APPEND
            has_null_input = not is_inherited and (process / "fd/0").samefile(os.devnull)
        if program in _ALWAYS_IGNORE_SIGQUIT and signal.SIGINT not in ignored:
            ignored.discard(signal.SIGQUIT)
        return _Marks(
            ignores_signal=bool(ignored - self._inherited - {signal.SIGINT}),
            may_have_lost_signals=signal.SIGQUIT in handled | self._inherited or program in _RESET_SIGNALS,
            has_null_input=has_null_input,
        )


def _fields(path: Path) -> dict[str, str]:
    lines = (line.partition(":") for line in path.read_text(errors="replace").splitlines())
    return {name: value.strip() for name, _, value in lines}


def _signals_in(mask: str) -> set[signal.Signals]:
    return {number for number in _SIGNALS if int(mask, 16) & (1 << (number - 1))}

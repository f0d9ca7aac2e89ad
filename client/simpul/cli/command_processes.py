"""Finds, signals and ends the processes that do a command's work."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from simpul.common.clock import steady_s

assert sys.platform != "win32"  # noqa: S101 - for mypy

_POLL_INTERVAL_S = 0.05


class Process(NamedTuple):
    id: int
    parent: int
    group: int
    name: str
    is_zombie: bool = False


@dataclass(frozen=True)
class CommandProcesses:
    """The command's process group, and on Linux the other groups that it has created in its session, as `timeout` and
    `set -m` do. They are recognized by their environment, because their parents may have ended.
    """

    group: int
    session: int
    marker: str
    """An entry NAME=VALUE that only the environment of this command has."""

    def running(self) -> list[Process]:
        # A process that forks and exits during a scan hides its child from that scan.
        return self._scan() or self._scan()

    def poll(self) -> Iterator[list[Process]]:
        """Yields the running processes at short intervals, until there are none."""
        while processes := self.running():
            yield processes
            time.sleep(_POLL_INTERVAL_S)

    def end(self, grace_s: float) -> None:
        """Sends SIGTERM to these processes and their descendants, and SIGKILL after `grace_s`."""
        kill_at = steady_s() + grace_s
        groups = {self.group, *_groups_with_descendants(self.running())}
        signal_groups(groups, signal.SIGTERM)
        signal_groups(groups, signal.SIGCONT)
        while signal_groups(groups, 0) and (left_s := kill_at - steady_s()) > 0:
            time.sleep(min(left_s, _POLL_INTERVAL_S))
        signal_groups(groups, signal.SIGKILL)
        signal_groups(_groups_with_descendants(self.running()), signal.SIGKILL)

    def _scan(self) -> list[Process]:
        processes = list(_all_processes())
        groups = {self.group, *(process.group for process in processes if self._has_marker(process))}
        members = [process for process in processes if process.group in groups]
        if not members and signal_groups([self.group], 0):
            # /proc can hide the processes of other users.
            return [Process(self.group, 0, self.group, "process group")]
        return [process for process in members if not process.is_zombie]

    def _has_marker(self, process: Process) -> bool:
        with suppress(OSError):
            if os.getsid(process.id) == self.session:
                return os.fsencode(self.marker) in Path(f"/proc/{process.id}/environ").read_bytes().split(b"\0")
        return False


def signal_groups(groups: Iterable[int], number: int) -> bool:
    """Sends a signal where that is permitted. Returns whether any of the groups exists."""
    exists = False
    for group in groups:
        with suppress(ProcessLookupError):
            with suppress(PermissionError):
                os.killpg(group, number)
            exists = True
    return exists


def _groups_with_descendants(processes: Iterable[Process]) -> set[int]:
    children: defaultdict[int, list[Process]] = defaultdict(list)
    for process in _all_processes():
        children[process.parent].append(process)
    pending, groups = list(processes), set[int]()
    while pending:
        process = pending.pop()
        groups.add(process.group)
        pending += children.pop(process.id, ())
    return groups


def _all_processes() -> Iterator[Process]:
    if not os.path.exists("/proc/self/stat"):
        with suppress(OSError):
            ps = ["ps", "-A", "-o", "pid=", "-o", "ppid=", "-o", "pgid=", "-o", "stat=", "-o", "comm="]
            for line in subprocess.run(ps, capture_output=True, check=False).stdout.splitlines():
                pid, parent, group, state, *words = line.decode(errors="replace").split()
                yield Process(int(pid), int(parent), int(group), " ".join(words), state.startswith("Z"))
        return
    if os.readlink("/proc/self") != str(os.getpid()):
        return  # these are the ids of another PID namespace
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            head, _, tail = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(")")
            fields = tail.split()
            state, parent, group, threads = *fields[:3], fields[17]
            # A process whose main thread has ended has the state Z, although its other threads run.
            is_zombie = state in "ZX" and int(threads) <= 1
            if int(group) > 0:
                yield Process(int(pid), int(parent), int(group), head.partition("(")[2], is_zombie)

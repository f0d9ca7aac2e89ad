"""Finds, signals and ends the processes that do a command's work."""

from __future__ import annotations

import os
import signal
import sys
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from simpul.common.clock import steady_s
from simpul.common.host.process_table import Process, descendants_of, list_processes

assert sys.platform != "win32"  # noqa: S101 - for mypy

_POLL_INTERVAL_S = 0.05


@dataclass(frozen=True)
class CommandProcesses:
    """The command's process group, and on Linux the other groups that it has created in its session, as `timeout` and
    `set -m` do. They are recognized by their environment, because their parents may have ended.
    """

    group: int
    session: int
    marker: str | None = None
    """An entry NAME=VALUE that only the environment of this command has. None if the whole session is the command's."""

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
        processes = list(list_processes())
        groups = {self.group, *(process.group for process in processes if self._is_of_command(process))}
        members = [process for process in processes if process.group in groups]
        if not members and signal_groups([self.group], 0):
            # /proc can hide the processes of other users.
            return [Process(self.group, 0, self.group, "process group")]
        return [process for process in members if not process.is_zombie]

    def _is_of_command(self, process: Process) -> bool:
        with suppress(OSError):
            if os.getsid(process.id) != self.session:
                return False
            if self.marker is None:
                return True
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


def _groups_with_descendants(processes: list[Process]) -> set[int]:
    descendants = descendants_of([process.id for process in processes], list_processes())
    return {process.group for process in [*processes, *descendants]}

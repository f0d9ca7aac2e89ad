"""Lists the processes of a Unix machine, from /proc or else with `ps`."""

from __future__ import annotations

import os
import subprocess
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple


class Process(NamedTuple):
    id: int
    parent: int
    group: int
    name: str
    is_zombie: bool = False


def list_processes(is_wanted: Callable[[int], bool] = lambda _: True) -> Iterator[Process]:
    """`is_wanted` selects by process id, before anything else is read."""
    if not os.path.exists("/proc/self/stat"):
        with suppress(OSError):
            ps = ["ps", "-A", "-o", "pid=", "-o", "ppid=", "-o", "pgid=", "-o", "stat=", "-o", "comm="]
            for line in subprocess.run(ps, capture_output=True, check=False).stdout.splitlines():
                pid, parent, group, state, *words = line.decode(errors="replace").split()
                if is_wanted(int(pid)):
                    yield Process(int(pid), int(parent), int(group), " ".join(words), state.startswith("Z"))
        return
    if os.readlink("/proc/self") != str(os.getpid()):
        return  # these are the ids of another PID namespace
    for pid in filter(str.isdigit, os.listdir("/proc")):
        if not is_wanted(int(pid)):
            continue
        with suppress(OSError):
            head, _, tail = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(")")
            fields = tail.split()
            state, parent, group, threads = *fields[:3], fields[17]
            # A process whose main thread has ended has the state Z, although its other threads run.
            is_zombie = state in "ZX" and int(threads) <= 1
            if int(group) > 0:
                yield Process(int(pid), int(parent), int(group), head.partition("(")[2], is_zombie)


def descendants_of(pids: Iterable[int], among: Iterable[Process]) -> Iterator[Process]:
    children: defaultdict[int, list[Process]] = defaultdict(list)
    for process in among:
        children[process.parent].append(process)
    pending = list(pids)
    while pending:
        for child in children.pop(pending.pop(), ()):
            pending.append(child.id)
            yield child

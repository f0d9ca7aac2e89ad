"""Checks whether a process is alive, and finds its children. Needs Linux."""

from collections.abc import Collection
from pathlib import Path


def is_running(pid: int) -> bool:
    return _status(pid)[0] != "Z"


def children_of(pids: Collection[int]) -> list[int]:
    everyone = [int(entry.name) for entry in Path("/proc").iterdir() if entry.name.isdigit()]
    return [pid for pid in everyone if _status(pid)[1] in pids]


def _status(pid: int) -> tuple[str, int]:
    """The state and the parent's id. A process that is gone counts as a zombie."""
    try:
        state, parent = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[:2]
    except (FileNotFoundError, ProcessLookupError):
        return "Z", 0
    return state, int(parent)

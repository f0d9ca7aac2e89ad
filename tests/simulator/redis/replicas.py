"""The replicas of a simulated Redis. They are a model: one that is in step has every write at once, and one that lags
has the data of the moment at which it began to."""

from __future__ import annotations

import re
from dataclasses import dataclass

PORT = 6379
_WAIT = re.compile(rb"\*3\r\n\$4\r\nWAIT\r\n\$\d+\r\n(\d+)\r\n\$\d+\r\n(\d+)\r\n")
_NO_WAIT = b"*3\r\n$4\r\nWAIT\r\n$1\r\n0\r\n$1\r\n1\r\n"


def split_at_wait(data: bytes) -> tuple[bytes, bytes]:
    """The commands that run before WAIT blocks, and the others."""
    at = _WAIT.search(data).start()
    return data[:at], data[at:]


@dataclass
class Replica:
    host: str
    run_id: str
    is_connected: bool = True
    data: bytes | None = None
    """Its data while it lags."""
    offset: int = 0
    """Its offset while it lags."""
    clock_ahead_s: float = 0.0
    is_promoted: bool = False


class Replicas:
    def __init__(self) -> None:
        self.all: list[Replica] = []
        self.offset = 1
        """Rises with each call that may have written."""

    def info_lines(self) -> bytes:
        """What the primary says of them in INFO."""
        connected = [one for one in self.all if one.is_connected]
        lines = [f"connected_slaves:{len(connected)}", f"master_repl_offset:{self.offset}"]
        for number, one in enumerate(connected):
            offset, lag = (self.offset, 0) if one.data is None else (one.offset, 2)
            lines.append(f"slave{number}:ip={one.host},port={PORT},state=online,offset={offset},lag={lag}")
        return "".join(f"{line}\r\n" for line in lines).encode()

    def without_wait(self, data: bytes) -> tuple[bytes, int]:
        """The commands with a WAIT that does not block, and for how many milliseconds theirs would block."""
        found = _WAIT.search(data)
        if found is None:
            return data, 0
        in_step = sum(one.is_connected and one.data is None for one in self.all)
        return _WAIT.sub(lambda _: _NO_WAIT, data), int(found[2]) if int(found[1]) > in_step else 0

"""Moves the clock by which the Python client measures leases, so that a test needs no short lease.

Run as a script with the clock's file and a command line, this is the program `simpul` on that clock.
"""

import sys
from pathlib import Path

from simpul.common import clock

LEASE_S = 3600
"""So long that the real time of a test is a negligible share of it."""


class ClientClock:
    """Stands in for `clock.moved_s`. The offset is in a file, so that other processes share it."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self.program = [sys.executable, "-P", __file__, str(file)]

    def __add__(self, seconds: float) -> float:
        try:
            return seconds + float(self._file.read_text())
        except FileNotFoundError:  # the clock has not been moved, or the test has just ended
            return seconds

    def advance(self, seconds: float) -> None:
        (new := self._file.with_suffix(".new")).write_text(str(self + seconds))
        new.replace(self._file)


if __name__ == "__main__":
    from importlib.metadata import entry_points

    clock.moved_s = ClientClock(Path(sys.argv.pop(1)))
    sys.exit(entry_points(group="console_scripts")["simpul"].load()())

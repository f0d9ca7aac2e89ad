"""The times by which a relay orders the rows of an ordering key."""

from __future__ import annotations

import time

from simpul.common.process import ProcessLocal, new_mutex, unless_finalizing

_STEP_S = 1e-6


class RowClock:
    """Gives distinct times to the rows of one tick of the clock. A database returns equal times in any order.

    Before Python 3.13, a tick lasts 16 ms on Windows. A test may also freeze the time.
    """

    def __init__(self) -> None:
        self._mutex = new_mutex()
        self._tick = 0.0
        self._latest = 0.0

    def next_time(self) -> float:
        """Seconds since 1970. Further calls within one tick count as microseconds."""
        with unless_finalizing(self._mutex):
            now = time.time()
            self._latest = self._latest + _STEP_S if now == self._tick else now
            self._tick = now
            return self._latest

    def including_rows(self, reading: float) -> float:
        """Advances a reading of `time.time()` to the latest row of its tick, so that this row is not in its future."""
        with unless_finalizing(self._mutex):
            return self._latest if reading == self._tick else reading


row_clock = ProcessLocal(RowClock).get

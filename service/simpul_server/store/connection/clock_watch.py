"""Detects jumps of a Redis server's wall clock, by comparing it with this node's steady clock. No I/O."""

from math import inf
from typing import NamedTuple

from simpul_server.limits import CLOCK_DRIFT_MAX

JUMP_S_MIN = 0.5
_DRIFT = 2 * CLOCK_DRIFT_MAX / (1 - CLOCK_DRIFT_MAX)
"""Both clocks may drift, in opposite directions."""


class ClockJump(NamedTuple):
    address: str
    by_s: float
    """Negative for a jump backwards."""
    noticed_at: float

    def __str__(self) -> str:
        if self.by_s > 0:
            direction, effect = "forwards", "ended early, except the leases that the leader restores"
        else:
            direction, effect = "backwards", "that were running last that much longer"
        return (
            f"The clock of Redis at {self.address} jumped {abs(self.by_s):.1f} s {direction}, compared with this "
            f"node's. Leases and visibility timeouts {effect}."
        )


class ClockWatch:
    """Redis reads its clock at some moment between a call and its reply. So each reading gives a range for the offset
    between the two clocks. A slow reply only widens its range, whereas a jump moves it away from the earlier ones."""

    def __init__(self) -> None:
        self.last_jump: ClockJump | None = None
        self._run_id = ""
        self._offset_min_s, self._offset_max_s = -inf, inf
        self._sent_at = 0.0

    def observe(self, address: str, run_id: str, redis_s: float, sent_at: float, received_at: float) -> bool:
        """Note a reading of the clock of the process `run_id`. Returns whether it shows a new `last_jump`."""
        drift_s = (received_at - self._sent_at) * _DRIFT if run_id == self._run_id else inf
        expected_min_s, expected_max_s = self._offset_min_s - drift_s, self._offset_max_s + drift_s
        min_s, max_s = redis_s - received_at, redis_s - sent_at
        gap_s = max(min_s - expected_max_s, expected_min_s - max_s)
        ranges_overlap = gap_s <= 0
        if ranges_overlap:
            min_s, max_s = max(min_s, expected_min_s), min(max_s, expected_max_s)
        elif gap_s >= JUMP_S_MIN:
            is_forwards = min_s > expected_max_s
            self.last_jump = ClockJump(address, gap_s if is_forwards else -gap_s, received_at)
        self._run_id, self._sent_at = run_id, sent_at
        self._offset_min_s, self._offset_max_s = min_s, max_s
        return gap_s >= JUMP_S_MIN

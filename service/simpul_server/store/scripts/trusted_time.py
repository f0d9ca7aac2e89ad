"""Detects forward jumps of the clock of Redis, which would end leases early. This module does no I/O.

The trusted time is the latest time that this clock could show if it had not jumped since the holds were last restored.
The leader derives it from readings of each primary's clock (decisions/generations/clock_control.py), and sends it to
the nodes. Between readings, each node advances it by its own monotonic ("steady") clock.

A call that can grant a lock, or report that a hold has ended, carries the latest time at which it may run. A script
that reads a later time changes nothing (lua/lib/time_bound.lua).
"""

from collections.abc import Sequence
from typing import NamedTuple

from simpul_server.keys import PARTITIONS, Partition
from simpul_server.limits import CLOCK_DRIFT_MAX
from simpul_server.runtime.clock import steady_s

JUMP_TOLERANCE_S = 0.5
"""The leader restores the holds if a reading proves that the clock is further ahead than this."""
CALL_TOLERANCE_S = JUMP_TOLERANCE_S + 0.1
"""How far the clock may be ahead of the trusted time before a script refuses a call.

It exceeds the leader's tolerance, so that the leader also detects any jump that made a script refuse.
"""
SLEW_MAX = 1 / 12
"""The largest fraction by which chrony speeds up a clock to correct it gradually, which is called slewing."""
SLEW_S_MAX = 15.0
"""For how long after the last reading the bound keeps growing to allow for slewing.

It is longer than a node may grant locks without contact with the leader, by default.
"""
REFUSAL_SHOWN_S = 5.0
"""For how long a request that failed because of a jump shows in the status, unless the holds are restored."""
NO_BOUND = 0
_DRIFT = 2 * CLOCK_DRIFT_MAX / (1 - CLOCK_DRIFT_MAX)
"""The highest rate at which the clocks of a node and of Redis diverge, when they drift in opposite directions."""


class ClockReading(NamedTuple):
    """Redis read `redis_s` from its clock at some moment between two times of the steady clock."""

    redis_s: float
    sent_at: float
    received_at: float


class _Offset(NamedTuple):
    """An upper bound for the trusted time minus the steady clock, at the steady time `at_s`."""

    max_s: float
    at_s: float

    def max_at(self, now_s: float) -> float:
        """The bound at another time. It grows by what drift and slewing can explain."""
        age_s = abs(now_s - self.at_s)
        return self.max_s + _DRIFT * age_s + SLEW_MAX * (age_s if age_s < SLEW_S_MAX else SLEW_S_MAX)


class TrustedTime:
    """The trusted time of each partition, because a failover or a resharding gives a partition another clock."""

    def __init__(self) -> None:
        self._offsets: list[_Offset | None] = [None] * PARTITIONS
        self.delegated_until = 0.0
        """When this node's delegation, its time-limited right to grant locks, ends by the steady clock."""
        self.warnings: tuple[str, ...] = ()
        """The leader's warnings that leases are not protected against clock jumps, or were not."""
        self._refusal: tuple[Partition, int, float] | None = None
        """The partition, the time of Redis and the steady time of the last call that failed because of a jump."""

    def latest_ms(self, partition: Partition, delay_s: float = 0.0) -> int:
        """The latest time of Redis for a call that is sent now, and may be delayed by `delay_s`. This is the hot path.

        Returns NO_BOUND if the partition has no trusted time.
        """
        offset = self._offsets[partition.number]
        if offset is None:
            return NO_BOUND
        now_s = steady_s()
        return int((now_s + offset.max_at(now_s) + CALL_TOLERANCE_S + delay_s) * 1000)

    def is_ahead(self, partition: Partition, redis_ms: int) -> bool:
        """Whether a time in a reply is beyond the bound even now. That proves a jump, and not just a slow call."""
        latest_ms = self.latest_ms(partition)
        return latest_ms != NO_BOUND and redis_ms > latest_ms

    def note_refusal(self, partition: Partition, redis_ms: int) -> None:
        """Record that a call has failed because no leader restored the holds after a jump."""
        self._refusal = partition, redis_ms, steady_s()

    def refusing_partition(self) -> Partition | None:
        """A partition that has just refused a call because of a jump, and still would."""
        if self._refusal is None:
            return None
        partition, redis_ms, at_s = self._refusal
        return partition if steady_s() - at_s < REFUSAL_SHOWN_S and self.is_ahead(partition, redis_ms) else None

    # Called on the leader

    def follow(self, partition: Partition, reading: ClockReading) -> bool:
        """Update the trusted time from a reading. Returns False, and changes nothing, if the reading proves a jump.

        The trusted time follows the clock backwards at once, but forwards only as far as drift and slewing explain.
        """
        offset, seen = self._offsets[partition.number], _offset_of(reading)
        if offset is not None:
            allowed_s = offset.max_at(reading.received_at)
            if reading.redis_s - reading.received_at > allowed_s + JUMP_TOLERANCE_S:
                return False
            seen = _Offset(min(seen.max_s, allowed_s), seen.at_s)
        self._offsets[partition.number] = seen
        return True

    def jump_s(self, partition: Partition, reading: ClockReading) -> float:
        """An estimate of how far a reading is ahead of the trusted time."""
        offset = self._offsets[partition.number]
        return max(0.0, _offset_of(reading).max_s - offset.max_s) if offset else 0.0

    def reset(self, partition: Partition, reading: ClockReading | None) -> None:
        """Trust this reading, however far it is ahead. With None, calls carry no bound."""
        self._offsets[partition.number] = _offset_of(reading) if reading else None

    def times_ms_at(self, at_s: float) -> tuple[int, ...]:
        """The trusted time of each partition at a time of the steady clock; 0 if it has none."""
        return tuple(int((at_s + offset.max_at(at_s)) * 1000) + 1 if offset else 0 for offset in self._offsets)

    # Called on the other nodes

    def learn(self, times_ms: Sequence[int], sent_at: float) -> None:
        """Adopt the trusted times from the leader's response to a report that this node sent at `sent_at`.

        The times refer to the report's arrival, so a network delay only loosens the bounds. Without a time for
        their partition, calls carry no bound.
        """
        offsets = [_Offset(time_ms / 1000 - sent_at, sent_at) if time_ms else None for time_ms in times_ms]
        self._offsets = offsets or [None] * PARTITIONS


def _offset_of(reading: ClockReading) -> _Offset:
    return _Offset(reading.redis_s - reading.sent_at, reading.received_at)

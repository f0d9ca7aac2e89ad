"""The trusted time of Redis: what its clock would show at most, had it not jumped forwards since the holds were last
restored. No I/O except for the steady clock.

The leader follows each primary's clock (decisions/generations/clock_control.py), and sends the result with each
delegation. A call that can grant a lock, or report that a hold has ended, carries the latest time at which it may run.
A script that reads a later time changes nothing (lua/lib/time_bound.lua).
"""

from collections.abc import Sequence
from typing import NamedTuple

from simpul_server.keys import PARTITIONS, Partition
from simpul_server.limits import CLOCK_DRIFT_MAX
from simpul_server.runtime.clock import steady_s

JUMP_TOLERANCE_S = 0.5
"""The leader restores the holds if a reading proves that the clock is further ahead than this."""
CALL_TOLERANCE_S = JUMP_TOLERANCE_S + 0.1
"""How far ahead the clock may be for a call. This is more, so that the leader can prove the jump that a call meets."""
SLEW_MAX = 1 / 12
"""The fraction by which chrony speeds up a clock to correct it."""
SLEW_S_MAX = 15.0
"""For how many seconds after the last reading a slewing clock is allowed for. This outlasts a default delegation."""
REFUSAL_SHOWN_S = 5.0
"""For how long a request that failed because of a jump shows in the status, unless the holds are restored."""
NO_BOUND = 0
_DRIFT = 2 * CLOCK_DRIFT_MAX / (1 - CLOCK_DRIFT_MAX)
"""Both clocks may drift, in opposite directions."""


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
        """When this node's delegation ends, by the steady clock."""
        self.warnings: tuple[str, ...] = ()
        """The leader's reasons why leases are not protected, or were not."""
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
        """Whether a time that Redis has already replied with proves a jump. A slow call never does."""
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

    # The leader

    def follow(self, partition: Partition, reading: ClockReading) -> bool:
        """Follow the clock backwards at once, and forwards as far as drift and slewing explain. Returns False, and
        changes nothing, if the reading proves a jump."""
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

    # The other nodes

    def learn(self, times_ms: Sequence[int], sent_at: float) -> None:
        """Take over the leader's times for the arrival of a report that was sent at `sent_at`. A delay of the report
        only makes the bounds later. A leader of an earlier release sends no times."""
        offsets = [_Offset(time_ms / 1000 - sent_at, sent_at) if time_ms else None for time_ms in times_ms]
        self._offsets = offsets or [None] * PARTITIONS


def _offset_of(reading: ClockReading) -> _Offset:
    return _Offset(reading.redis_s - reading.sent_at, reading.received_at)

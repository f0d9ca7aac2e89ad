"""Follows the clock of each Redis primary for the leader, and finds the jumps after which holds must be restored.

After a jump forwards, the trusted time stays behind, so Redis refuses every call that could give a lock a second holder
(store/scripts/trusted_time.py). The new time is accepted only when the partition has the closed fence of a new
generation. So the next call that passes finds the holds restored.
"""

import logging
from collections import deque
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from math import ceil

from simpul_server.decisions.generations.core.cause import Cause
from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Generation
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s, wall_s
from simpul_server.store.connection.link import Link
from simpul_server.store.scripts.trusted_time import ClockReading, TrustedTime
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

RESTORATIONS_AN_HOUR = 10
"""How many generations an hour may begin because of a jump. The rest of RAISES_AN_HOUR is kept for losses of data."""
_HOUR_S = 3600.0
_SAME_CLOCK_S = 0.05
"""Partitions whose readings differ by no more than this are polled as one."""
_READ_CLOCK = "return redis.call('TIME')"
"""A script sees the clock that ends leases. A proxy may refuse a plain TIME, or reply with the time of its own host."""
_TRANSIENT_ERRORS = ("BUSY", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "TRYAGAIN")
_AT_THE_CAP = (
    "The clock of Redis has jumped forwards too often. Until fewer generations have begun within the last hour, a jump "
    "ends leases early, and a lock can have two holders."
)
_NOT_RESTORED = (
    "After a jump of the clock of Redis, the holds were not restored, because too many generations had begun within an "
    "hour. Leases ended early, so a lock may have had two holders."
)


class ClockControl:
    def __init__(self, machine: DecisionMachine, primaries: Primaries, time: TrustedTime, *, is_on: bool) -> None:
        """`time` is this node's own, so a new leader continues with what the previous one has sent. `is_on` is
        false in tests whose scripts read a movable clock."""
        self.time = time
        self._machine = machine
        self._primaries = primaries
        self._is_on = is_on
        self._jumps: dict[Partition, ClockReading] = {}
        """The partitions whose holds must be restored, each with the latest reading. A clock that goes back again does
        not undo the jump, because keys have expired."""
        self._polling: set[Link] = set()
        self._with_one_clock: set[Link] = set()
        """The links whose partitions agreed at the last full read. Behind a sharding proxy, they may not."""
        self._unreadable: dict[Link, str] = {}
        """The warning for each primary that refuses to show its clock."""
        self._restored_at: deque[float] = deque(maxlen=RESTORATIONS_AN_HOUR)
        """When this process began generations for jumps. The dates in the log come from wall clocks, which may jump
        together with that of Redis."""
        self._incomplete = ("", 0.0)
        """The warning about the last jump after which holds were not all restored, and until when it is shown."""

    def take_over(self) -> None:
        """Begin a new term. A jump that still matters is found again."""
        self._jumps.clear()
        self._unreadable.clear()
        self._with_one_clock.clear()

    @property
    def has_jump(self) -> bool:
        return bool(self._jumps)

    def warnings(self) -> tuple[str, ...]:
        """Why leases are not protected from a jump, or were not within the last hour."""
        warnings = [self._unreadable[link] for link in self._primaries.links if link in self._unreadable]
        incomplete, shown_until = self._incomplete
        if steady_s() < shown_until:
            warnings.append(incomplete)
        if self._recent_restorations() >= RESTORATIONS_AN_HOUR:
            warnings.append(_AT_THE_CAP)
        return tuple(warnings)

    def poll(self) -> None:
        """Read each clock in the background, so that a stalled primary does not delay the leader's other work."""
        for link in self._primaries.links:
            if link.is_up and link not in self._polling:
                self._polling.add(link)
                background.finite(self._poll(link), f"reading the clock of {link.address}")

    async def _poll(self, link: Link) -> None:
        try:
            with suppress(SimpulError):  # the link reports that itself, and the next pass reads again
                await self._read(link, of_each_partition=link not in self._with_one_clock)
        finally:
            self._polling.discard(link)

    async def read(self, link: Link) -> None:
        """Read all of a primary's clocks, and follow them or note a jump. Raises the store's errors."""
        await self._read(link, of_each_partition=True)

    async def _read(self, link: Link, *, of_each_partition: bool) -> None:
        partitions = self._primaries.partitions_of(link)
        if not partitions or not self._is_on:
            self._accept(partitions, None)
            return
        asked = partitions if of_each_partition and self._primaries.has_one_address else partitions[:1]
        sent_at = steady_s()
        replies = await link.execute_all(self._command(partition) for partition in asked)
        received_at = steady_s()
        if error := next((str(reply) for reply in replies if not isinstance(reply, list)), ""):
            if not error.startswith(_TRANSIENT_ERRORS):
                self._serve_unprotected(link, error)
            return
        self._unreadable.pop(link, None)
        times_s = [int(seconds) + int(microseconds) / 1e6 for seconds, microseconds in replies]
        if len(asked) == 1:
            times_s *= len(partitions)
        elif max(times_s) - min(times_s) <= _SAME_CLOCK_S:
            self._with_one_clock.add(link)
        else:
            self._with_one_clock.discard(link)
        readings = (ClockReading(time_s, sent_at, received_at) for time_s in times_s)
        self._follow(link, dict(zip(partitions, readings, strict=True)))

    def _command(self, partition: Partition) -> tuple[str | int | bytes, ...]:
        """A proxy needs a key to choose the shard. On a Redis Cluster, the key's slot might be migrating."""
        keys = () if self._primaries.is_cluster else (partition.fence,)
        return "EVAL", _READ_CLOCK, len(keys), *keys

    def _follow(self, link: Link, readings: Mapping[Partition, ClockReading]) -> None:
        partitions = [p for p in self._primaries.partitions_of(link) if p in readings]  # some may have moved
        jumped = [p for p in partitions if p not in self._jumps and not self.time.follow(p, readings[p])]
        self._jumps |= {p: readings[p] for p in partitions if p in self._jumps}
        if jumped and self._is_at_the_cap():
            for partition in jumped:
                self._accept((partition,), readings[partition])
            self._warn_of_ended_leases(_NOT_RESTORED)
        else:
            self._jumps |= {p: readings[p] for p in jumped}

    def _serve_unprotected(self, link: Link, error: str) -> None:
        warning = f"Redis at {link.address} refuses to show its clock, so a jump forwards would end leases early"
        if link not in self._unreadable:
            log.warning("%s: %s", warning, error)
        self._unreadable[link] = f"{warning}."
        self._accept(self._primaries.partitions_of(link), None)

    def _accept(self, partitions: Iterable[Partition], reading: ClockReading | None) -> None:
        for partition in partitions:
            self._jumps.pop(partition, None)
            self.time.reset(partition, reading)

    def _is_at_the_cap(self) -> bool:
        """A jump never waits for the hourly limit either, because that would stop queues and caches."""
        is_at_the_limit = len(self._recent_generations()) >= RAISES_AN_HOUR - 1
        return is_at_the_limit or self._recent_restorations() >= RESTORATIONS_AN_HOUR

    def _recent_generations(self) -> list[Generation]:
        since_ms = (wall_s() - _HOUR_S) * 1000
        return [generation for generation in self._machine.state.generations if generation.at_ms > since_ms]

    def _recent_restorations(self) -> int:
        # A date in the far future comes from a wall clock that was put right since.
        until_ms = (wall_s() + _HOUR_S) * 1000
        logged = sum(g.flags.is_only_clock_jump and g.at_ms < until_ms for g in self._recent_generations())
        return max(logged, sum(steady_s() - at_s < _HOUR_S for at_s in self._restored_at))

    # The restoration

    def jump_ms(self, partitions: Iterable[Partition]) -> int | None:
        """By how much the clock of these partitions is ahead; None if it has not jumped."""
        jumps_s = [self.time.jump_s(p, self._jumps[p]) for p in partitions if p in self._jumps]
        return ceil(max(jumps_s) * 1000) if jumps_s else None

    def on_generation(self, cause: Cause) -> None:
        """Note that this leader has begun a generation."""
        if cause.flags.is_only_clock_jump:
            self._restored_at.append(steady_s())

    def on_closed(self, partition: Partition) -> None:
        """Accept the new time of a partition that has got the closed fence."""
        if partition in self._jumps:
            self._accept((partition,), self._jumps[partition])

    def on_restored(self, missing_nodes: Collection[str]) -> None:
        """Note the names of the nodes whose holds could not all be restored in the current generation."""
        if missing_nodes and self._machine.state.generations[-1].flags.is_only_clock_jump:
            self._warn_of_ended_leases(
                f"After a jump of the clock of Redis, the holds of {', '.join(missing_nodes)} could not be restored. "
                "Their leases ended early, so a lock may have had two holders."
            )

    def _warn_of_ended_leases(self, warning: str) -> None:
        self._incomplete = warning, steady_s() + _HOUR_S
        log.warning("%s", warning)

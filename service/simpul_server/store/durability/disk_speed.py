"""Decides from a series of samples whether the disk of a Redis server is slow. This module does no I/O.

INFO does not show how long an fsync takes. But with `appendfsync always`, Redis runs no command during one. So if the
append-only file has grown between two samples, the time between them on the server's own clock includes an fsync:

* The network's latency delays both samples alike, and so does not count.
* The time that Redis has spent in commands, such as a heavy script, is subtracted.
* A server that lacks CPU time also pauses when it writes nothing, and sometimes writes without a pause.

With `everysec`, a background thread runs the fsync, and INFO shows whether one is pending.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from statistics import median
from typing import NamedTuple

SLOW_S = 0.02
"""A disk is slow if every write takes longer. Disks in a cloud need a few milliseconds."""
WRITES_MIN = 4
"""How many slow writes show a slow disk."""
PENDING_S_MAX = 1.0
"""A background fsync that takes longer cannot keep up with `everysec`."""


class Sample(NamedTuple):
    sent_at_s: float
    """On the node's clock."""
    time_s: float
    """On the server's clock."""
    command_s: float
    """The total time that the server has spent in commands."""
    aof_bytes: int
    is_fsync_pending: bool


class Verdict(NamedTuple):
    problem: str = ""
    """Completes a sentence about the server; empty if its disk is not found to be slow."""


class _Interval(NamedTuple):
    """The time between two samples."""

    pause_s: float
    """The part of it in which the server ran no command."""
    has_write: bool


def judge(samples: Sequence[Sample]) -> Verdict | None:
    """None if the samples do not suffice."""
    if not samples:
        return None
    if all(sample.is_fsync_pending for sample in samples):
        if samples[-1].time_s - samples[0].time_s > PENDING_S_MAX:
            return Verdict(f"has a slow disk: an fsync of its append-only file takes more than {PENDING_S_MAX:g} s")
        return None
    intervals = list(_intervals(samples))
    writes_s = [interval.pause_s for interval in intervals if interval.has_write]
    if any(pause_s < SLOW_S for pause_s in writes_s):
        return Verdict()
    other_pauses = sum(interval.pause_s >= SLOW_S for interval in intervals if not interval.has_write)
    if len(writes_s) < WRITES_MIN * (1 + other_pauses):
        return None
    pause_ms = round(median(writes_s) * 1000)
    return Verdict(
        f"seems to have a slow disk: it pauses for about {pause_ms} ms at each write of its append-only file"
    )


def _intervals(samples: Sequence[Sample]) -> Iterator[_Interval]:
    """Leaves out the pauses that the node itself may have caused, by sending a sample late."""
    for earlier, later in pairwise(samples):
        pause_s = (later.time_s - earlier.time_s) - (later.command_s - earlier.command_s)
        spacing_s = later.sent_at_s - earlier.sent_at_s
        if pause_s < SLOW_S or pause_s - spacing_s >= SLOW_S / 2:
            yield _Interval(pause_s, has_write=later.aof_bytes != earlier.aof_bytes)

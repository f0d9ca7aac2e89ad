"""Decides how long a quarantine must last, and what is known about the holds. Times are those of the steady clock.

A partition begins with a quarantine as long as any old lease can run. A restored hold protects its own lock. So
afterwards, the quarantine need only outlast the leases of missing nodes, and those that a node has forgotten. Begin at
`shorten_to_ms`.
"""

from math import ceil, inf
from typing import NamedTuple

from simpul_server.decisions.generations.core.partition import PartitionRecord
from simpul_server.decisions.generations.core.records import Records
from simpul_server.keys import Partition

_WORTHWHILE_S = 0.01
"""A quarantine is not shortened by less than this many seconds."""


class Restored(NamedTuple):
    """What one restoration has learned from the nodes. The defaults stand for no restoration."""

    nodes: frozenset[str] = frozenset()
    """The nodes that responded."""
    forgotten_end_at: float = 0.0
    """When the leases have ended that these nodes no longer track individually."""
    last_missed_change_at: float = inf
    """The last moment at which a hold may have had a change that was not restored."""


def shorten_to_ms(record: PartitionRecord, now_s: float, *, old_leases_ms: int, unrestored_ms: int) -> int | None:
    """The length to which a partition's quarantine must be cut; None if it is as short as it can be.

    An unknown quarantine is always cut, because Redis reports its length in the reply.
    """
    wanted_ms = unrestored_ms if record.is_restored else old_leases_ms
    remaining_s = inf if record.quarantine_ends_at is None else record.quarantine_ends_at - now_s
    is_worthwhile = wanted_ms == 0 or wanted_ms / 1000 < remaining_s - _WORTHWHILE_S
    return wanted_ms if remaining_s > 0 and is_worthwhile else None


def unrestored_leases_ms(restored: Restored, other_nodes_ms: int, now_s: float) -> int:
    """How long leases can still run that were not restored. `other_nodes_ms`: those of nodes that did not respond."""
    forgotten_ms = ceil((restored.forgotten_end_at - now_s) * 1000)
    return max(forgotten_ms, other_nodes_ms)


def quarantined(records: Records, now_s: float) -> frozenset[Partition]:
    return records.where(lambda record: record.is_quarantined(now_s))


def left_s(records: Records, now_s: float) -> float:
    """How many seconds no lock is granted yet in some partition."""
    ends = (records[partition].quarantine_ends_at for partition in records.partitions)
    return max([0.0, *(ends_at - now_s for ends_at in ends if ends_at is not None)])


def holds_complete_for_s(records: Records, restored: Restored, now_s: float) -> float | None:
    """For how long no hold has had a change that Redis lacks; None if that is not known of all partitions.

    A node that has seen a hold within this time may renew it despite the quarantine: see `Leases.is_proven`.
    """
    if restored.last_missed_change_at >= now_s:
        return None
    is_any_unknown = bool(records.where(lambda record: record.quarantine_ends_at is None))
    is_any_unrestored = any(not records[partition].is_restored for partition in quarantined(records, now_s))
    return None if is_any_unknown or is_any_unrestored else now_s - restored.last_missed_change_at

"""Encodes holds as the repeated keys and arguments of lua/fence/restore_hold.lua."""

from collections.abc import Iterable

from simpul_server.decisions.recovery.leases import KnownHold
from simpul_server.keys import Partition

BATCH_HOLDS = 200
"""How many holds one call restores. It bounds the time of fence.restore_hold, which accepts no more than 200."""


def batch_keys(partition: Partition, holds: Iterable[KnownHold]) -> list[bytes]:
    keys: list[bytes] = []
    prefix_length = len(partition.lock)
    for hold in holds:
        name = hold.lock[prefix_length:]
        keys += hold.lock, partition.readers + name, partition.reader_holds + name
    return keys


def batch_items(holds: Iterable[KnownHold], passed_s: float = 0) -> list[bytes]:
    """`passed_s`: the time since the holds' remaining times were computed."""
    items: list[bytes] = []
    passed_ms = int(passed_s * 1000)
    for hold in holds:
        is_plain = hold.mode == "exclusive" and not (
            hold.entries or hold.exits or hold.permits or hold.limit or hold.hold_left_ms or hold.first_token
        )
        details = b"" if is_plain else _details(hold.after(passed_s))
        left_ms = hold.left_ms - passed_ms if hold.left_ms > passed_ms else 0
        items += hold.owner, b"%d %d" % (hold.token, hold.ttl_ms), b"%d" % left_ms, details
    return items


def _details(hold: KnownHold) -> bytes:
    numbers = hold.entries, hold.exits, hold.permits, hold.limit, hold.hold_left_ms, hold.first_token
    return b"%b %d %d %d %d %d %d %b" % (hold.mode.encode(), *numbers, hold.last_release)

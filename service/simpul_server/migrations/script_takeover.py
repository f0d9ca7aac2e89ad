"""Decides when the leader replaces a script set of 0.16.0 or earlier with its own. The functions are pure.

The active set stays in the Raft log when the nodes are replaced, and this release cannot call such an *obsolete* set.
So no node serves until the leader has activated the set of its installation. That *takeover* cannot be undone. It waits
until all nodes of earlier releases have stopped, so a node that was upgraded too early can still go back.
"""

import zlib
from collections.abc import Sequence
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec

_LAST_OBSOLETE_LAYOUT = 10
"""The layout of 0.16.0. A set of a later layout belongs to a later release, and is never replaced."""
_CACHED_SETS = 8
"""As many as the log keeps."""


class _PackedSet(msgspec.Struct, array_like=True):
    """The beginning of a packed set. Only releases up to 0.16.0 stored whole sources in `scripts`."""

    layout: int
    reads: tuple[int, ...]
    scripts: Any = None


@lru_cache(_CACHED_SETS)
def is_obsolete(packed: bytes) -> bool:
    """Whether a set of the log is from 0.16.0 or earlier. Its layout cannot show that: later releases write 10, too."""
    try:
        found = msgspec.msgpack.decode(zlib.decompressobj().decompress(packed), type=_PackedSet)
    except (zlib.error, msgspec.DecodeError):
        return False  # a later release has packed it, and `usable_set` reports that
    return found.layout <= _LAST_OBSOLETE_LAYOUT and bool(found.scripts)


class LiveNode(NamedTuple):
    """A node that has recently reported to the leader."""

    name: str
    votes: bool
    shipped: str
    """The version of the script set in its installation."""


def obstacle(shipped: str, live_nodes: Sequence[LiveNode], *, voters: int, has_waited_for_reports: bool) -> str | None:
    """Why the leader may not activate its set `shipped` yet, or None if it may."""
    if others := sorted(node.name for node in live_nodes if node.shipped != shipped):
        return f"another release is still running on {', '.join(others)}"
    has_majority = 2 * sum(node.votes for node in live_nodes) > voters
    if not (has_majority and has_waited_for_reports):
        return "not all nodes have reported their release yet"
    return None

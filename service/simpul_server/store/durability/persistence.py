"""Reads from INFO whether the append-only file of a server has what its memory has.

After a full copy, Redis keeps its old file until a *rewrite* has made a new one. It confirms writes meanwhile, and a
crash brings the old data back. No field of INFO distinguishes that rewrite from a routine one, during which the file is
complete.
"""

from collections.abc import Mapping
from typing import NamedTuple


class Persistence(NamedTuple):
    has_file: bool = True
    """Whether it keeps an append-only file."""
    is_rewriting: bool = False
    """Whether a rewrite is running or scheduled, or a full copy is about to cause one."""
    has_rewrite_failed: bool = False

    @property
    def is_current(self) -> bool:
        """Whether the file is certainly as recent as `appendfsync` allows. A server without one promises nothing."""
        return not (self.is_rewriting or self.has_rewrite_failed)


def persistence_of(info: Mapping[str, str]) -> Persistence:
    has_file = info.get("aof_enabled") == "1"
    activities = ("aof_rewrite_in_progress", "aof_rewrite_scheduled", "master_sync_in_progress", "loading")
    return Persistence(
        has_file,
        is_rewriting=any(info.get(name) == "1" for name in activities),
        has_rewrite_failed=has_file and info.get("aof_last_bgrewrite_status") == "err",
    )

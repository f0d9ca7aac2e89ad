"""When a replica with a slow disk should reconnect to its primary. No data depends on this.

With TLS, a replica reads one record for each fsync, and each write of its primary is a record. So once writes no longer
wait for it, it falls behind under almost any load, and a second fault would pause writes until it has caught up. After
a reconnection, it gets the backlog in full records.
"""

from collections.abc import Mapping, Sequence

Info = Mapping[str, str]
"""The fields of INFO replication."""

BEHIND_READS = 5
"""A replica is behind if it lacks what the primary had so many reads ago."""
_BACKLOG_SHARE = 1 / 4
"""How much of the primary's backlog it may lack. The margin keeps a reconnection from causing a full copy."""


def gains_by_reconnecting(replica: Info, primary: Sequence[Info]) -> bool:
    """`primary` has the latest reads of that server, the oldest first."""
    if len(primary) < BEHIND_READS or replica.get("master_link_status") != "up":
        return False
    if any(info["master_replid"] != replica["master_replid"] for info in primary):
        return False
    latest = primary[-1]
    offset = int(replica["master_repl_offset"])
    is_behind = offset < int(primary[-BEHIND_READS]["master_repl_offset"])
    is_in_backlog = offset >= int(latest["repl_backlog_first_byte_offset"])
    missing_bytes = int(latest["master_repl_offset"]) - offset
    return is_behind and is_in_backlog and missing_bytes < _BACKLOG_SHARE * int(latest["repl_backlog_size"])

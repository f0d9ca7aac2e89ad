"""Detects the first rewrite after `CONFIG SET appendonly yes`.

INFO shows `aof_enabled:1` at once, but Redis has no usable append-only file until that rewrite has ended.
"""

from collections.abc import Mapping

from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.redis_permissions import Send

_AUTOMATIC_REWRITE_BYTES = 64 << 20
"""The default of `auto-aof-rewrite-min-size`."""
_AUTOMATIC_REWRITE_S_MAX = 5
"""A generous time for rewriting a file of that size."""


async def is_aof_incomplete(send: Send, info: Mapping[str, str]) -> bool:
    """Whether that rewrite is scheduled or running, or has failed. Raises the errors of `send`."""
    is_pending = "1" in (info.get("aof_rewrite_in_progress"), info.get("aof_rewrite_scheduled"))
    has_failed = info.get("aof_last_bgrewrite_status") == "err"
    lacks_base = info.get("aof_base_size") == "0"
    if not lacks_base or not (is_pending or has_failed):
        return False
    is_file_empty = info.get("aof_current_size") == "0"
    if is_file_empty:
        return True
    # A server that started empty with `appendonly yes` has no base size either, although its file is complete. Its
    # first routine rewrite is recognized by the size of the file, or else by the commands that the server has run.
    if not has_failed and _is_automatic_rewrite(info):
        return False
    reply = await send("INFO", "commandstats")
    stats = fields_of(reply) if isinstance(reply, bytes) else {}
    shows_command_stats = "cmdstat_info" in stats  # INFO itself has certainly been called
    if not shows_command_stats:
        return True
    rewrites = max(int(info.get("aof_rewrites") or 0), 1)
    were_all_requested = _successful_calls(stats, "bgrewriteaof") >= rewrites
    was_reconfigured = _successful_calls(stats, "config|set") > 0
    return was_reconfigured and not were_all_requested


def _is_automatic_rewrite(info: Mapping[str, str]) -> bool:
    """Whether a server that started empty has just begun to rewrite a file that is large enough to trigger that.

    A file that was just turned on has only the writes since the rewrite began, so it is rarely that large so soon.
    """
    has_started_empty = info.get("rdb_last_load_keys_loaded") == "0"
    return (
        has_started_empty
        and int(info.get("aof_current_size") or 0) > _AUTOMATIC_REWRITE_BYTES
        and 0 <= int(info.get("aof_current_rewrite_time_sec") or -1) <= _AUTOMATIC_REWRITE_S_MAX
    )


def _successful_calls(stats: Mapping[str, str], command: str) -> int:
    entries = (entry.partition("=") for entry in stats.get(f"cmdstat_{command}", "").split(","))
    counts = {name: int(value) for name, _, value in entries if value.isdecimal()}
    return counts.get("calls", 0) - counts.get("failed_calls", 0)

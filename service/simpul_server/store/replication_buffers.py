"""The sizes of the replication backlog and of the output buffer for replicas, which depend on `maxmemory`.

A replica that falls further behind than the backlog needs a full copy, and after a failover, writes wait for that.
The entry point in docker/replicas.yml has no Python. It repeats this rule, and a test compares the two.
"""

import re

MB = 1 << 20
_BACKLOG_MIN = MB
"""The default of Redis."""
_BACKLOG_MAX = 64 * MB
_BACKLOG_DIVISOR = 12
"""The backlog counts as used memory. It can fill after the nodes have begun to refuse new work, so it must be smaller
than the ten percentage points between that limit and the one for long leases."""
_OUTPUT_MIN = 64 * MB
"""Room for a burst of large values, and never less than the backlog, which a returning replica gets at once."""
_OUTPUT_DIVISOR = 3
"""The output buffer holds the writes during a full copy. It does not count as used memory, so it shares the room above
`maxmemory` with the fork."""
_WITHOUT_MAXMEMORY = 1024 * MB
"""A server without a limit gets the sizes for this one."""
_UNITS = {"": 1, "b": 1, "k": 10**3, "m": 10**6, "g": 10**9, "kb": 1 << 10, "mb": 1 << 20, "gb": 1 << 30}


def backlog_mb(maxmemory: int) -> int:
    size = (maxmemory or _WITHOUT_MAXMEMORY) // _BACKLOG_DIVISOR
    return min(max(size, _BACKLOG_MIN), _BACKLOG_MAX) // MB


def buffer_settings(maxmemory: int) -> dict[str, str]:
    """The lines of redis.conf for a server with this limit in bytes.

    There is no soft limit, because it would end a long full copy, which then begins again.
    """
    output_mb = max((maxmemory or _WITHOUT_MAXMEMORY) // _OUTPUT_DIVISOR, _OUTPUT_MIN) // MB
    return {
        "repl-backlog-size": f"{backlog_mb(maxmemory)}mb",
        "client-output-buffer-limit": f"replica {output_mb}mb 0 0",
    }


def bytes_of(size: str) -> int:
    """Parses a size as redis.conf has it, such as 2gb. Raises ValueError."""
    found = re.fullmatch(r"([0-9]+)([kmg]?b?)", size.lower())
    if found is None:
        raise ValueError(f"{size!r} is not a size such as 512mb or 4gb")
    return int(found[1]) * _UNITS[found[2]]

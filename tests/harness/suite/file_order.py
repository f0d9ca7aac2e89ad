"""The order in which the workers of pytest-xdist take the test files."""

from pathlib import Path

_LONG = (
    "chaos/second_faults/test_scenarios",
    "server/decisions/group/test_histories",
    "docs/test_examples",
    "observability/test_prometheus",
    "measuring/test_bench",
    "console/test_console",
    "typescript/test_faults",
    "typescript/test_package",
    "cluster/operating/test_up",
    "cluster/raft/test_raft_processes",
    "server/raft/test_simulator",
)
"""These come first, so that no worker is busy with one of them when the others have finished."""
_LAST = ("client/", "server/http/", "server/", "lua/")
"""The nodes of `client` and `http` run until the worker ends, and use the processor while they are idle. So they start
late. The short files of `server` and `lua` let all workers finish together."""


def rank_of(file: Path) -> int:
    """Files of a lower rank start earlier."""
    name = file.as_posix().rpartition("/tests/")[2].removesuffix(".py")
    if name in _LONG:
        return _LONG.index(name) - len(_LONG)
    return next((rank for rank, folder in enumerate(_LAST, 1) if name.startswith(folder)), 0)

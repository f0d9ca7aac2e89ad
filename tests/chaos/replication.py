"""Waits for replicas before a failover, so that a loss of earlier writes cannot be due to a slow machine."""

from collections.abc import Callable
from typing import Any

from tests.harness.support import wait_until


def wait_until_replicated(read_info: Callable[[], dict[str, Any]], replicas: int) -> None:
    """Wait until so many replicas have all writes so far. `read_info` returns the primary's INFO replication."""
    offset = read_info()["master_repl_offset"]

    def have_confirmed() -> bool:
        info = read_info()
        offsets = [replica["offset"] for replica in info.values() if isinstance(replica, dict)]
        return sum(confirmed >= offset for confirmed in offsets) >= replicas

    wait_until(have_confirmed, "the replicas to confirm the earlier writes")

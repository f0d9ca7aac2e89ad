"""The options that decide when the workers of a program stop."""

from __future__ import annotations

import asyncio
from typing import NamedTuple

from simpul.common.seconds import Seconds, require_seconds
from simpul.tasks.functions import require_bool


class StopOptions(NamedTuple):
    timeout_s: float | None = None
    """How long running jobs may continue once the workers stop."""
    burst: bool = False
    """Whether the workers stop when they have no work left."""
    block_ended: asyncio.Event | None = None
    """Only for `running_workers`, whose timeout counts from this event, and never ends the process."""

    @classmethod
    def checked(cls, stop_timeout: Seconds | None, burst: bool) -> StopOptions:
        """Raises TypeError or ValueError."""
        require_bool("burst", burst)
        timeout_s = None if stop_timeout is None else float(require_seconds(stop_timeout))
        if timeout_s is not None and timeout_s < 0:
            raise ValueError(f"stop_timeout: {timeout_s:g} is below 0 seconds. None sets no limit")
        return cls(timeout_s, burst)


UNTIL_STOPPED = StopOptions()

"""The clock that measures leases. It never goes back, and continues while the machine is suspended."""

from __future__ import annotations

import sys
import time

if sys.platform == "win32":
    _CLOCK = None
else:
    _CLOCK = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC) if hasattr(time, "clock_gettime") else None

moved_s = 0.0
"""How many seconds a test has moved the time forward: see `simpul.testing`."""


def steady_s() -> float:
    """Seconds since an arbitrary moment. Only differences between two readings have a meaning."""
    if sys.platform != "win32" and _CLOCK is not None:
        return moved_s + time.clock_gettime(_CLOCK)
    return moved_s + time.monotonic()

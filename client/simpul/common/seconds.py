"""Times that callers give in seconds: their checks, and their conversion to the milliseconds of requests."""

from __future__ import annotations

import logging
import math
import re
from datetime import timedelta
from functools import cache

_log = logging.getLogger("simpul")
_HOUR_S = 3600
_UNITS_S = {
    **dict.fromkeys(("ms", "msec", "millisecond", "milliseconds"), 0.001),
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), 1),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes"), 60),
    **dict.fromkeys(("h", "hr", "hour", "hours"), _HOUR_S),
    **dict.fromkeys(("d", "day", "days"), 24 * _HOUR_S),
    **dict.fromkeys(("w", "week", "weeks"), 7 * 24 * _HOUR_S),
}
_PART = re.compile(r"\s*(\d{1,15}(?:\.\d+)?|\.\d+)\s*([A-Za-z]+)\s*", re.ASCII)


def duration_s(text: str) -> float | None:
    """The seconds of a time with units, such as `500ms`, `30 s` or `1h30m`. None for any other text, and for `1M`,
    which may be a month."""
    parts = _PART.findall(text)
    if not parts or _PART.sub("", text) or any(unit == "M" or unit.lower() not in _UNITS_S for _, unit in parts):
        return None
    return round(sum(float(number) * _UNITS_S[unit.lower()] for number, unit in parts), 6)


def to_ms(seconds: float) -> int:
    """Whole milliseconds, the unit that requests use. Raises TypeError."""
    try:
        return round(seconds * 1000)
    except (TypeError, ValueError, OverflowError):
        raise TypeError(not_seconds(seconds)) from None


def not_seconds(value: object) -> str:
    """The message that a value is not a time in seconds, and how a timedelta becomes one."""
    advice = ": use seconds: delta.total_seconds()" if isinstance(value, timedelta) else ""
    return f"{value!r} is not a number of seconds{advice}"


def require_seconds(time: float) -> float:
    """The same time, which may be infinite. Raises TypeError if it is not a number of seconds."""
    if time != math.inf:
        to_ms(time)
    return time


@cache
def warn_of_hours(argument: str, seconds: float, effect: str) -> None:
    """Logs once that a time is very long, because it may have been meant as milliseconds. For times that have no reason
    to be so long.
    """
    if _HOUR_S < seconds < math.inf:
        _log.warning("%s=%s is in seconds, and more than an hour. %s", argument, seconds, effect)


def seconds_to_wait(wait: float | None) -> float:
    """A waiting time for a request, in which None means no limit. Raises TypeError or ValueError."""
    if wait is None:
        return math.inf
    if require_seconds(wait) < 0:
        raise ValueError(f"wait: {wait:g} is below 0. None waits without a limit, and 0 not at all")
    return wait


def require_time_limit(seconds: float | None) -> None:
    """Raises TypeError or ValueError. None means no limit."""
    if seconds is not None and not require_seconds(seconds) > 0:
        raise ValueError(f"time_limit: {seconds:g} is not above 0 seconds. None sets no limit")

"""Moments that callers give: a datetime with a time zone, or seconds since 1970."""

from __future__ import annotations

from datetime import UTC, datetime


def moment(argument: str, given: object) -> datetime:
    """Raises TypeError or ValueError."""
    if isinstance(given, datetime):
        if given.utcoffset() is None:
            raise ValueError(f"{argument}: {given} has no time zone. Give it a tzinfo, such as UTC.")
        return given
    if isinstance(given, bool) or not isinstance(given, (int, float)):
        raise TypeError(
            f"{argument}: {given!r} is not a datetime. Pass a time, such as datetime(2030, 1, 1, tzinfo=UTC), or "
            "seconds since 1970."
        )
    try:
        return datetime.fromtimestamp(given, UTC)
    except (ValueError, OverflowError, OSError):
        raise ValueError(
            f"{argument}: {given} is not a valid time in seconds since 1970. Is it in milliseconds?"
        ) from None

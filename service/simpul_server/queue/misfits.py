"""The mark on the last error of a job that waits for a worker whose code fits it.

The mark is a part of the error's text, so it needs no field in Redis, and lists of errors say it in plain words.
"""

import re
from datetime import UTC, datetime

import msgspec

_MARK = re.compile(r"Postponed for code that fits(?:, until (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ))?: ", re.ASCII)
UNTIL_MS_MAX = 253_402_300_799_000
"""The end of the year 9999."""


class Misfit(msgspec.Struct):
    """The last worker has postponed the job, because its code does not fit it."""

    until_ms: int | None
    """When workers let the job fail, or it expires, in milliseconds since 1970; null if it waits without a limit."""

    def ending_by(self, expires_ms: int | None) -> "Misfit":
        return Misfit(min(filter(None, (self.until_ms, expires_ms)), default=None))


def marked(error: str, until_ms: int | None) -> str:
    until = "" if until_ms is None else f", until {datetime.fromtimestamp(until_ms // 1000, UTC):%Y-%m-%dT%H:%M:%SZ}"
    return f"Postponed for code that fits{until}: {error}"


def unmarked(error: str) -> tuple[str, Misfit | None]:
    """The error as its worker has reported it, and what its mark says."""
    found = _MARK.match(error)
    if not found:
        return error, None
    try:
        until_ms = int(datetime.fromisoformat(found[1]).timestamp()) * 1000 if found[1] else None
    except ValueError:
        return error, None  # a consumer's own text, which only resembles a mark
    return error[found.end() :], Misfit(until_ms)

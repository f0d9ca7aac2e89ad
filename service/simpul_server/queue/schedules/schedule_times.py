"""Ticks of a schedule, computed by pure functions, so that every node gets the same ticks.

A tick is a time in ms since 1970. Ticks depend only on the contents of the schedule, never on when it was created or
when it last published. A schedule that is sent again, or is taken over by another node, therefore keeps its ticks.
"""

import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import cache, lru_cache
from importlib.resources import files
from itertools import islice
from typing import NamedTuple
from zoneinfo import ZoneInfo

import msgspec
from cronsim import CronSim, CronSimError
from simpul.common.arguments.spelling import nearest

from simpul_server.limits import COPIED_AT_ONCE_MAX, MISSED_AFTER_MS
from simpul_server.queue.fields import MissedTicks

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MS = timedelta(milliseconds=1)
_SECOND = timedelta(seconds=1)
_MINUTE = timedelta(minutes=1)
_MINUTES_MAX = 25 * 60
"""More minutes than any clock was ever put forward or back by."""
_FIVE_FIELDS = "an expression has five fields: minute, hour, day of month, month, day of week"
_NO_SECONDS = (
    ". It has none for seconds: for such an interval, use `every` instead of `cron` (`every_ms` over HTTP, `everyMs` "
    "in TypeScript)"
)


class Times(msgspec.Struct, frozen=True, omit_defaults=True):
    """Everything that determines the ticks of a schedule: a cron expression in a time zone, or an interval.

    The ticks of an interval are its multiples, counted from `starts_at_ms` or from the start of 1970.
    """

    cron: str = ""
    every_ms: int = 0
    time_zone: str = "UTC"
    starts_at_ms: int = 0
    ends_at_ms: int = 0

    def check(self) -> None:
        """Check the cron expression and the time zone.

        Raises CronSimError if the expression is invalid or never matches, and KeyError if the time zone is unknown.
        """
        zone_of(self.time_zone)
        if self.cron:
            fields = len(self.cron.split())
            if fields != 5:
                raise CronSimError(_FIVE_FIELDS + (_NO_SECONDS if fields > 5 else ""))
            CronSim(self.cron, _EPOCH)
            if not _matches_any_date(" ".join(self.cron.split()[2:])):
                raise CronSimError("no date ever matches it")

    def after(self, at_ms: int) -> int | None:
        """The first tick after this time; None if there is none."""
        at_ms = max(at_ms, self.starts_at_ms - 1)
        found = self._multiple(at_ms) + self.every_ms if self.every_ms else self._nearest(at_ms, is_before=False)
        return None if found is None or (self.ends_at_ms and found > self.ends_at_ms) else found

    def latest(self, at_ms: int, least_ms: int) -> int:
        """The last tick at or before this time. `least_ms` is a tick and the lower limit."""
        if self.ends_at_ms:
            at_ms = min(at_ms, self.ends_at_ms)
        if self.every_ms:
            return max(self._multiple(at_ms), least_ms)
        return max(self._nearest(at_ms, is_before=True) or least_ms, least_ms)

    def following(self, at_ms: int) -> Iterator[int]:
        tick = self.after(at_ms)
        while tick is not None:
            yield tick
            tick = self.after(tick)

    def _multiple(self, at_ms: int) -> int:
        """The last multiple of the interval at or before this time."""
        return at_ms - (at_ms - self.starts_at_ms) % self.every_ms

    def _nearest(self, at_ms: int, *, is_before: bool) -> int | None:
        """The first tick of the cron expression after this time, or the last one at or before it.

        CronSim gets no time zone, because with one it loops forever where a clock is changed at an odd minute. It
        lists wall-clock times, and `_ticks_at` converts them to instants.
        """
        zone = zone_of(self.time_zone)
        local = (_EPOCH + at_ms * _MS).astimezone(zone)
        wall_time = local.replace(tzinfo=None, microsecond=0)
        # Where the clock is put back, the next tick may show an earlier time, and the last one a later time.
        other_pass = (_ms(local.replace(fold=0 if is_before else 1)) - at_ms) * _MS
        start = wall_time - other_pass + (_SECOND if is_before else timedelta())
        found: list[int] = []
        for match in islice(CronSim(self.cron, start, reverse=is_before), _MINUTES_MAX):
            found += [tick for tick in self._ticks_at(match, zone) if (tick <= at_ms) == is_before]
            if found and (match <= wall_time) == is_before:
                break
        return max(found, default=None) if is_before else min(found, default=None)

    def _ticks_at(self, wall_time: datetime, zone: ZoneInfo) -> list[int]:
        """The ticks for a matching wall-clock time, by the rules of Debian's cron.

        An expression whose minute or hour begins with `*` ticks whenever the clock shows the time: never, once or
        twice. Any other ticks once: at the first occurrence, or when the clock jumps over the time.
        """
        if any(field.startswith("*") for field in self.cron.split()[:2]):
            return _occurrences(wall_time, zone)
        later = (_occurrences(wall_time + minutes * _MINUTE, zone) for minutes in range(_MINUTES_MAX))
        return next(filter(None, later), [])[:1]


def _occurrences(wall_time: datetime, zone: ZoneInfo) -> list[int]:
    """When the clocks of a zone show this time. For a time that they skip, `fold` gives the reverse order (PEP 495)."""
    first, second = (_ms(wall_time.replace(tzinfo=zone, fold=fold)) for fold in (0, 1))
    return sorted({first, second}) if first <= second else []


@lru_cache(maxsize=1_000)
def _matches_any_date(days: str) -> bool:
    """Whether day, month and day of week of an expression ever match together. For example, the second Monday is never
    the 1st or the 31st (`*/30 * 1#2`). The result is cached, because cronsim searches 50 years to find that out."""
    return next(CronSim(f"0 0 {days}", _EPOCH), None) is not None


def _ms(at: datetime) -> int:
    return (at - _EPOCH) // _MS


@cache
def zone_of(name: str) -> ZoneInfo:
    """The time zone of this name. Raises KeyError if there is none.

    Only zones of the package tzdata are used. The zones of the operating system differ between hosts, so another node
    might not know a zone that this node accepted.
    """
    if name not in zone_names():
        raise KeyError(name)
    with files("tzdata").joinpath("zoneinfo", *name.split("/")).open("rb") as file:
        return ZoneInfo.from_file(file, key=name)


@cache
def zone_names() -> frozenset[str]:
    return frozenset(files("tzdata").joinpath("zones").read_text().split())


def canonical_zone(name: str) -> str:
    """The name as the database spells it: `UTC` for `utc`, `America/New_York` for `america/new york`. An unknown name
    stays as it is."""
    return name if name in zone_names() else _zones_by_stem().get(_zone_stem(name), name)


def closest_zone(name: str) -> str | None:
    """The zone of the place that is most like this unknown name, or None.

    Abbreviations and offsets are not compared: CEST is one letter and seven hours away from EST.
    """
    if re.fullmatch(r"(?i)[a-z]{1,3}t|.*\d.*", name):
        return None
    # By the city alone, because the part before it is often left out, and similar in many names.
    places = (zone for zone in sorted(zone_names()) if not (zone.startswith("Etc/") or zone.isupper()))
    by_city = {zone.rpartition("/")[2]: zone for zone in places}
    city = nearest(name.rpartition("/")[2], by_city, likeness=0.8)
    return by_city[city] if city else None


@cache
def _zones_by_stem() -> dict[str, str]:
    return {_zone_stem(name): name for name in zone_names()}


def _zone_stem(name: str) -> str:
    return name.strip().lower().replace(" ", "_")


class DueTicks(NamedTuple):
    """What to do about a tick that is due."""

    fired: list[int]
    """Ticks to publish now, at most COPIED_AT_ONCE_MAX."""
    next_at: int | None


def due_ticks(times: Times, missed: MissedTicks, tick: int, now_ms: int) -> DueTicks:
    """Decide which of the due ticks to publish. `tick` is the next tick and not later than `now_ms`.

    With `all`, every due tick is published. With `once`, the last one is published for all of them. With `skip`, the
    last one is published only if it is less than MISSED_AFTER_MS late.
    """
    if missed == "all":
        fired = [tick]
        for at in times.following(tick):
            if at > now_ms or len(fired) == COPIED_AT_ONCE_MAX:
                return DueTicks(fired, at)
            fired.append(at)
        return DueTicks(fired, None)
    last = times.latest(now_ms, tick)
    is_fired = missed == "once" or last > now_ms - MISSED_AFTER_MS
    return DueTicks([last] if is_fired else [], times.after(last))

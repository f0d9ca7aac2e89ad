"""Simpul and its peers across a network: the round trips of each call, and the speed with 1 ms on each link."""

from collections.abc import Iterator

from loadtest.measurements.network import round_trips, zones
from loadtest.stage import Stage


def measure(stage: Stage) -> Iterator[str]:
    with stage.part() as part:
        yield from round_trips.measure(part)
    yield from zones.measure(stage)

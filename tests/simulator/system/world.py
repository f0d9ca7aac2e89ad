"""Virtual time and its event queue. Nothing else decides the order of events."""

import heapq
from collections.abc import Callable
from random import Random
from typing import Any

from tests.simulator.trace import Event, Trace

MS = 1_000
S = 1_000_000
"""Virtual time is counted in microseconds."""
BEGAN_AT_S = 1_790_000_000
"""The Unix time at which every simulation starts."""


class Stuck(Exception):
    """A run did not reach an awaited condition in time."""


class World:
    def __init__(self, seed: int | str) -> None:
        self.seed = seed
        self.now_us = 0
        self.trace = Trace()
        self._count = 0
        self._rngs: dict[str, Random] = {}
        self._events: list[tuple[int, int, Callable[..., object], tuple[Any, ...]]] = []
        self._until_us = 0

    def rng(self, name: str) -> Random:
        """Create a named random generator. Each component has its own, so its draws never affect another component."""
        made = self._rngs[name] = Random(f"{self.seed}:{name}")
        return made

    def reseed(self, seed: str) -> None:
        """Reseed all generators and clear the trace."""
        self.seed = seed
        self.trace.events.clear()
        for name, rng in self._rngs.items():
            rng.seed(f"{seed}:{name}")

    def note(self, kind: str, who: str, what: str | bytes) -> None:
        self.trace.events.append(Event(self.now_us, kind, who, what))

    def at(self, time_us: int, action: Callable[..., object], *args: Any) -> None:
        self._count += 1
        heapq.heappush(self._events, (time_us, self._count, action, args))

    def after(self, delay_us: int, action: Callable[..., object], *args: Any) -> None:
        self._count += 1
        heapq.heappush(self._events, (self.now_us + delay_us, self._count, action, args))

    def skip_to(self, time_us: int) -> bool:
        """Advance to `time_us` and return True, unless another event is due first. This is cheaper than `at`."""
        if time_us > self._until_us or (self._events and self._events[0][0] <= time_us):
            return False
        self.now_us = time_us
        return True

    def run_until(self, time_us: int, stop: Callable[[], object] | None = None) -> bool:
        """Run the events up to `time_us`. Return True as soon as `stop()` holds after an event."""
        events, self._until_us = self._events, time_us
        while events and events[0][0] <= time_us:
            self.now_us, _, action, args = heapq.heappop(events)
            action(*args)
            if stop is not None and stop():
                return True
        self.now_us = max(self.now_us, time_us)
        return False

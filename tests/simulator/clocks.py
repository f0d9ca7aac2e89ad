"""The clocks of one machine: they run faster or slower than the world's time, and the wall clock can be set."""

import time
from math import ceil

from tests.simulator.world import BEGAN_AT_S, S, World


class Clocks:
    def __init__(self, world: World, up_s: float) -> None:
        """`up_s`: how long ago the machine was started."""
        self._world = world
        self._since_us = world.now_us
        self._since_s = up_s
        self.rate = 1.0
        """Seconds of this machine in a second of the world."""
        self.asleep_s = 0.0
        """How long the machine was suspended: Linux stops the clock of event loops meanwhile."""
        self._wall_offset_s = BEGAN_AT_S + world.now_us / S - up_s

    @property
    def steady_s(self) -> float:
        return self._since_s + (self._world.now_us - self._since_us) * self.rate / S

    @property
    def loop_s(self) -> float:
        # As `steady_s`, which each turn of a loop would have to call.
        return self._since_s + (self._world.now_us - self._since_us) * self.rate / S - self.asleep_s

    @property
    def wall_s(self) -> float:
        return self.steady_s + self._wall_offset_s

    def read(self, clock: int) -> float:
        """As time.clock_gettime."""
        if clock == time.CLOCK_REALTIME:
            return self.wall_s
        if clock == time.CLOCK_THREAD_CPUTIME_ID:
            return 0.0  # work takes no time, see Process
        return self.steady_s

    def world_us_at(self, loop_s: float) -> int:
        """The world's time at which the event loop's clock shows `loop_s`."""
        return self._since_us + ceil((loop_s + self.asleep_s - self._since_s) / self.rate * S)

    def run_at(self, rate: float) -> None:
        self._since_s, self._since_us = self.steady_s, self._world.now_us
        self.rate = rate

    def set_wall(self, by_s: float) -> None:
        """Forwards, or back if negative."""
        self._wall_offset_s += by_s

"""The clocks of one machine. They can drift from the world's time, and the wall clock can jump."""

import time
from math import ceil

from tests.simulator.system.world import BEGAN_AT_S, S, World


class Clocks:
    def __init__(self, world: World, up_s: float) -> None:
        """`up_s` is the machine's uptime."""
        self._world = world
        self._since_us = world.now_us
        self._since_s = up_s
        self.rate = 1.0
        """The seconds that pass on this machine in one second of the world."""
        self.asleep_s = 0.0
        """The total time that the machine was suspended. Linux stops the clock of event loops during a suspend."""
        self._wall_offset_s = BEGAN_AT_S + world.now_us / S - up_s

    @property
    def steady_s(self) -> float:
        return self._since_s + (self._world.now_us - self._since_us) * self.rate / S

    @property
    def loop_s(self) -> float:
        # This repeats `steady_s` to save a call in every turn of a loop.
        return self._since_s + (self._world.now_us - self._since_us) * self.rate / S - self.asleep_s

    @property
    def wall_s(self) -> float:
        return self.steady_s + self._wall_offset_s

    def read(self, clock: int) -> float:
        """Replace time.clock_gettime."""
        if clock == time.CLOCK_REALTIME:
            return self.wall_s
        if clock == time.CLOCK_THREAD_CPUTIME_ID:
            return 0.0  # computation takes no simulated time
        return self.steady_s

    def world_us_at(self, loop_s: float) -> int:
        """The world's time at which the event loop's clock shows `loop_s`."""
        return self._since_us + ceil((loop_s + self.asleep_s - self._since_s) / self.rate * S)

    def run_at(self, rate: float) -> None:
        self._since_s, self._since_us = self.steady_s, self._world.now_us
        self.rate = rate

    def reboot(self, up_s: float) -> None:
        """Start the time since boot again at `up_s`. The wall clock goes on."""
        self._wall_offset_s = self.wall_s - up_s
        self._since_s, self._since_us, self.asleep_s = up_s, self._world.now_us, 0.0

    def set_wall(self, by_s: float) -> None:
        """Step the wall clock forwards, or backwards if `by_s` is negative."""
        self._wall_offset_s += by_s

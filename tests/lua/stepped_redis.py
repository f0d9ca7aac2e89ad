"""A Redis whose clock moves only with the calls of a test, so that no lease ends because the machine is busy."""

from pathlib import Path

from tests.harness.support import RedisServer
from tests.simulator.redis import determinism

BEGINS_AT_US = 1_800_000_000_000_000


class SteppedRedis(RedisServer):
    """Where the simulator cannot set the clock of a process, this is a server on the real clock."""

    def __init__(self, folder: Path, flavour: str) -> None:
        super().__init__(folder, flavour)
        self._clocks = None if determinism.skip_reason() else determinism.Clocks(folder)
        self.reset_clock()

    def command(self, *options: str) -> list[str]:
        variables = self._clocks.environment.items() if self._clocks else ()
        return ["env", *map("=".join, variables), *super().command(*options)]

    def reset_clock(self) -> None:
        """Let a test see the same times in every run. The server must be empty."""
        self._now_us = BEGINS_AT_US
        self.advance_us(0)

    def advance_us(self, by_us: int) -> None:
        if self._clocks:
            self._now_us += by_us
            self._clocks.set_wall_us(self._now_us)
        else:
            super().advance_us(by_us)

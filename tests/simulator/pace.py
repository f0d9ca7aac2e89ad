"""The pace of the clients. They are busy around the start and the end of each fault, and slow in between.

Each request costs CPU time, so a run spends its requests where the cluster changes.
"""

import asyncio

from tests.chaos.run_context import RunContext

BUSY_PAUSE_FACTOR, CALM_PAUSE_FACTOR = 3.0, 10.0
"""The factors by which clients pause longer than with real processes. Simulated nodes answer at once."""
BUSY_S = 0.4
"""How long the clients stay busy after a change."""


class Pace:
    def __init__(self, context: RunContext) -> None:
        self._context = context
        self._calming: asyncio.TimerHandle | None = None
        self.hurry()

    def hurry(self) -> None:
        """Make the clients busy for the next BUSY_S."""
        if self._calming is not None:
            self._calming.cancel()
        self._context.pause_factor = BUSY_PAUSE_FACTOR
        self._calming = asyncio.get_running_loop().call_later(BUSY_S, self._calm_down)

    def _calm_down(self) -> None:
        self._context.pause_factor = CALM_PAUSE_FACTOR

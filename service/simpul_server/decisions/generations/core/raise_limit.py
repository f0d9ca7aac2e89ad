"""Limits how often the generation rises: 60 times an hour without delay, then once a minute.

There are 131 071 generations. At one a minute they last 91 days, even if Redis fails all the time.
"""

from collections.abc import Callable, Sequence
from itertools import accumulate

from simpul_server.decisions.replicated.state import Generation

RAISES_AN_HOUR = 60
"""How many generations an hour begin without delay. The log must keep at least as many (GENERATIONS_KEPT)."""
_HOUR_S = 3600.0
_MINUTE_S = 60.0


class RaiseLimit:
    """Reads from the log when the latest generations began, so that a new leader continues with the same limit.

    These dates come from the wall clocks of several machines. A wrong one delays a raise by at most a minute, or allows
    a few more.
    """

    def __init__(self, steady_s: Callable[[], float], wall_s: Callable[[], float]) -> None:
        self._steady_s = steady_s
        self._wall_s = wall_s
        self._delayed = (0, 0.0)
        """The generation that was to be replaced when this leader first had to wait, and when that was, in steady_s."""

    def left_s(self, generations: Sequence[Generation]) -> float:
        """Seconds until the next generation may begin. `generations` are the latest ones, newest last."""
        # If a date is earlier than the one before it, its clock is behind the others, and the later date counts.
        began_s = list(accumulate((generation.at_ms / 1000 for generation in generations), max))
        now_s = self._wall_s()
        if sum(now_s - at_s < _HOUR_S for at_s in began_s) < RAISES_AN_HOUR:
            return 0.0
        latest = generations[-1].number
        if self._delayed[0] != latest:
            self._delayed = latest, self._steady_s()
        waited_s = max(now_s - began_s[-1], self._steady_s() - self._delayed[1])
        return max(0.0, _MINUTE_S - waited_s)

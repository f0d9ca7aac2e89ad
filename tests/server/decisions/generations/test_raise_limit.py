"""Sixty generations an hour may begin without delay, then one a minute, whoever leads and whatever clocks say."""

from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR, RaiseLimit
from simpul_server.decisions.replicated.rules.generations import GENERATIONS_KEPT
from simpul_server.decisions.replicated.state import Generation

MINUTE_S = 60.0
HOUR_S = 3600.0
DAY_S = 24 * HOUR_S


class Leaders:
    """Successive leaders of one cluster log. Each has a wall clock that is wrong by `wrong_s`."""

    def __init__(self, *wrong_s: float) -> None:
        self.now_s = 1_700_000_000.0
        self.log: list[Generation] = []
        self._wrong_s = wrong_s
        self._limits = [self._started(wrong_s) for wrong_s in wrong_s]

    def _started(self, wrong_s: float) -> RaiseLimit:
        return RaiseLimit(lambda: self.now_s, lambda: self.now_s + wrong_s)

    def left_s(self, leader: int = 0) -> float:
        return self._limits[leader].left_s(self.log)

    def restart(self, leader: int = 0) -> None:
        self._limits[leader] = self._started(self._wrong_s[leader])

    def raise_generation(self, leader: int = 0) -> float:
        """Raise the generation as soon as `leader` may, and return the time waited."""
        waited_s = self.left_s(leader)
        self.now_s += waited_s
        assert self.left_s(leader) == 0
        at_ms = int((self.now_s + self._wrong_s[leader]) * 1000)
        self.log.append(Generation(self.log[-1].number + 1 if self.log else 1, "why", at_ms, ()))
        del self.log[:-GENERATIONS_KEPT]
        return waited_s


def test_the_first_losses_of_an_hour_are_handled_at_once() -> None:
    leaders = Leaders(0.0)
    assert {leaders.raise_generation() for _ in range(RAISES_AN_HOUR)} == {0.0}
    assert leaders.raise_generation() == MINUTE_S


def test_a_loop_of_losses_uses_one_generation_a_minute() -> None:
    """So 131 071 of them last 91 days."""
    leaders = Leaders(0.0)
    begin_s = leaders.now_s
    while leaders.now_s < begin_s + DAY_S:
        leaders.raise_generation()
    assert leaders.log[-1].number <= RAISES_AN_HOUR + DAY_S / MINUTE_S + 1


def test_after_a_quiet_hour_losses_are_handled_at_once_again() -> None:
    leaders = Leaders(0.0)
    for _ in range(RAISES_AN_HOUR + 3):
        leaders.raise_generation()
    leaders.now_s += HOUR_S
    assert {leaders.raise_generation() for _ in range(RAISES_AN_HOUR)} == {0.0}


def test_a_new_leader_goes_on_with_the_limit() -> None:
    leaders = Leaders(0.0)
    for _ in range(RAISES_AN_HOUR):
        leaders.raise_generation()
    leaders.now_s += 20
    leaders.restart()
    assert leaders.left_s() == MINUTE_S - 20


def test_leaders_whose_clocks_differ_by_hours_keep_the_limit_together() -> None:
    leaders = Leaders(0.0, 3 * HOUR_S, -2 * HOUR_S)
    begin_s = leaders.now_s
    number = 0
    while leaders.now_s < begin_s + DAY_S:
        leaders.restart(number % 3)
        leaders.raise_generation(number % 3)
        number += 1
    assert number <= 2 * (RAISES_AN_HOUR + DAY_S / MINUTE_S)


def test_a_clock_that_was_ahead_delays_a_generation_by_no_more_than_a_minute() -> None:
    leaders = Leaders(0.0, 365 * DAY_S)
    for _ in range(RAISES_AN_HOUR):
        leaders.raise_generation(1)
    assert leaders.raise_generation(0) == MINUTE_S


def test_the_log_keeps_as_many_generations_as_the_limit_counts() -> None:
    assert GENERATIONS_KEPT >= RAISES_AN_HOUR

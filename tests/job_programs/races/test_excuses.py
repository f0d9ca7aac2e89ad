"""A tie between events excuses the differences that follow it, and none that is planted before it."""

import pytest

from tests.job_programs.races.oracle import Expected


@pytest.mark.parametrize("planted", [{}, {"charge": 2}, {"charge": 5}, {"charge": 1, "refund": 4}], ids=str)
def test_tie_does_not_hide_an_earlier_difference_from_the_oracle(planted: dict[str, int]) -> None:
    steps, other_winner = {"charge": 1, "ship": 5}, {"charge": 1, "remind": 5}
    assert not Expected(steps).allows(other_winner)
    assert Expected(steps, ambiguous_from=5).allows(other_winner)
    assert not Expected(steps, ambiguous_from=5).allows(planted | {"remind": 5})

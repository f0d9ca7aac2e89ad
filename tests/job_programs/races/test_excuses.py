"""Ties and outages excuse the differences that they explain, and none that is planted beside them."""

import pytest

from tests.job_programs.races.oracle import Expected, expected_of
from tests.job_programs.races.program import Program, child, gather, race, sleep, step, wait
from tests.job_programs.races.stored_steps import check_stored_steps


@pytest.mark.parametrize("planted", [{}, {"charge": 2}, {"charge": 5}, {"charge": 1, "refund": 4}], ids=str)
def test_tie_does_not_hide_an_earlier_difference_from_the_oracle(planted: dict[str, int]) -> None:
    steps, other_winner = {"charge": 1, "ship": 5}, {"charge": 1, "remind": 5}
    assert not Expected(steps).allows(other_winner)
    assert Expected(steps, ambiguous_from=5).allows(other_winner)
    assert not Expected(steps, ambiguous_from=5).allows(planted | {"remind": 5})


QUOTE = race("quote", [sleep("deadline", 2)], [child("supplier", 4)])
ORDER = Program([QUOTE, gather([wait("paid", 5)], [step("ship")])], {"paid": 3})
AFTER_OUTAGE = {"after supplier", "quote won by 1", "paid got paid", "ship"}
PLANTED = {
    "second winner": AFTER_OUTAGE | {"after deadline", "quote won by 0"},
    "no winner": AFTER_OUTAGE - {"quote won by 1"},
    "unfinished winner": AFTER_OUTAGE - {"after supplier"},
    "second outcome of a wait": AFTER_OUTAGE | {"paid got nothing"},
    "skipped step": AFTER_OUTAGE - {"ship"},
}


@pytest.mark.parametrize("planted", PLANTED.values(), ids=PLANTED)
def test_outage_does_not_hide_a_skipped_call_or_a_second_outcome(planted: set[str]) -> None:
    expected, late = expected_of(ORDER), dict.fromkeys(AFTER_OUTAGE, 150)
    with pytest.raises(AssertionError):
        check_stored_steps(ORDER, expected, late, has_outages=False)
    check_stored_steps(ORDER, expected, late, has_outages=True)
    with pytest.raises(AssertionError):
        check_stored_steps(ORDER, expected, dict.fromkeys(planted, 150), has_outages=True)

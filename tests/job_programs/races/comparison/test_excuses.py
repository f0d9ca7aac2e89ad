"""Each excuse of the comparison with a release still flags a difference that is planted beside it."""

from dataclasses import replace

import pytest

from tests.job_programs.races.comparison.examples import Example
from tests.job_programs.races.comparison.judge import (
    ALTERNATING,
    CHECKOUT,
    OLD_WORKER,
    RELEASED,
    compare_example,
    compare_generated,
)
from tests.job_programs.races.comparison.ledger import Ledger
from tests.job_programs.races.oracle import Expected
from tests.job_programs.races.program import Program


def ledger(**hours: int) -> Ledger:
    return Ledger([(hour, name) for name, hour in hours.items()], "done", runs=[["paid"], ["paid", "packed"]])


OLD, NEW = ledger(charge=1, remind=5), ledger(charge=1, ship=5)
LEDGERS = {RELEASED: OLD, OLD_WORKER: OLD, CHECKOUT: NEW, ALTERNATING: NEW}
CORRECTED = Example(Program([], {}), {"charge": 1, "ship": 5}, correction="the job ships")
OTHER_REPLAY = [["packed"], ["paid", "packed"]]

PLANTED = {
    "missing effect": ledger(ship=5),
    "postponed effect": ledger(charge=5, ship=5),
    "extra effect": ledger(charge=1, refund=4, ship=5),
    "repeated effect": replace(NEW, effects=[*NEW.effects, (6, "ship")]),
    "failure": replace(NEW, end="failed"),
}


@pytest.mark.parametrize("setup", [CHECKOUT, ALTERNATING])
@pytest.mark.parametrize("planted", PLANTED.values(), ids=PLANTED)
def test_correction_does_not_hide_another_difference(setup: str, planted: Ledger) -> None:
    compare_example(CORRECTED, LEDGERS)
    with pytest.raises(AssertionError, match=setup):
        compare_example(CORRECTED, LEDGERS | {setup: planted})


def test_difference_needs_a_correction_and_a_new_worker() -> None:
    with pytest.raises(AssertionError, match=CHECKOUT):
        compare_example(CORRECTED._replace(correction=None), LEDGERS)
    with pytest.raises(AssertionError, match=OLD_WORKER):
        compare_example(CORRECTED, LEDGERS | {OLD_WORKER: NEW})


@pytest.mark.parametrize("planted", [*PLANTED.values(), replace(NEW, runs=OTHER_REPLAY)], ids=[*PLANTED, "replay"])
def test_tie_excuses_only_other_effects_from_its_hour_on(planted: Ledger) -> None:
    excuse = Expected(ambiguous_from=5)
    with pytest.raises(AssertionError, match=CHECKOUT):
        compare_generated(Expected(), LEDGERS)
    compare_generated(excuse, LEDGERS)
    with pytest.raises(AssertionError, match=CHECKOUT):
        compare_generated(excuse, LEDGERS | {CHECKOUT: planted})


@pytest.mark.parametrize("planted", PLANTED.values(), ids=PLANTED)
def test_concurrent_lock_excuses_only_the_order_of_a_replay(planted: Ledger) -> None:
    excuse = Expected(has_concurrent_lock=True)
    reordered = {RELEASED: NEW, CHECKOUT: replace(NEW, runs=OTHER_REPLAY)}
    with pytest.raises(AssertionError, match="one run got"):
        compare_generated(Expected(), reordered)
    compare_generated(excuse, reordered)
    with pytest.raises(AssertionError, match=ALTERNATING):
        compare_generated(excuse, reordered | {ALTERNATING: planted})

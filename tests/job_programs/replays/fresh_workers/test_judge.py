"""The judge accepts only the model's ledger, or a stop that the program justifies."""

import pytest

from tests.job_programs.replays.fresh_workers.judge import Outcome, verdict_of
from tests.job_programs.replays.fresh_workers.model import expected_of
from tests.job_programs.replays.fresh_workers.shrinking import shrunk
from tests.job_programs.replays.program import cleanup, helper, reject, sale, sleep, step, wait

ORDER = [cleanup("refund"), step("charge"), sale("sale", "two steps"), reject()]
CHARGE, SALE = ["effect", "charge"], ["effect", "sale write", "stock is current"]
ADVICE = "Give the jobs an ordering key"
PLANTED = {
    "repeated effect": (Outcome([CHARGE, CHARGE, SALE], "rejected", cleanups=("refund",)), "unexpected effects"),
    "missing effect": (Outcome([SALE], "rejected", cleanups=("refund",)), "missing effects"),
    "missing cleanup": (Outcome([CHARGE, SALE], "rejected"), "the cleanups are"),
    "other end": (Outcome([CHARGE, SALE], "done"), "done instead of rejected"),
    "stop without a reason": (Outcome([CHARGE], "stopped"), "does not justify"),
    "stop with another reason": (Outcome([CHARGE], "stopped", "used twice"), "does not justify"),
    "stop before its place": (Outcome([], "stopped", ADVICE), "missing effects"),
    "stop that undoes the job": (Outcome([CHARGE], "stopped", ADVICE, ("refund",)), "the cleanups are"),
    "stop after a wrong effect": (Outcome([CHARGE, [*SALE[:2], "stock is stale"]], "stopped", ADVICE), "unexpected"),
}


def test_judge_accepts_the_whole_ledger_and_a_justified_stop() -> None:
    assert verdict_of(expected_of(ORDER), Outcome([CHARGE, SALE], "rejected", cleanups=("refund",))) == "rejected"
    assert verdict_of(expected_of(ORDER), Outcome([CHARGE], "stopped", ADVICE)) == "stopped"


@pytest.mark.parametrize("name", PLANTED)
def test_judge_finds_a_planted_violation(name: str) -> None:
    outcome, message = PLANTED[name]
    with pytest.raises(AssertionError, match=message):
        verdict_of(expected_of(ORDER), outcome)


def test_judge_refuses_any_stop_of_a_correct_program() -> None:
    with pytest.raises(AssertionError, match="does not justify"):
        verdict_of(expected_of([step("charge"), sale("sale", "one step")]), Outcome([CHARGE], "stopped", ADVICE))


def test_judge_requires_a_stop_if_one_signal_would_end_two_waits() -> None:
    program = [helper(name, [wait("approval", "shared")]) for name in ("ada", "bob")]
    with pytest.raises(AssertionError, match="done instead of stopped"):
        verdict_of(expected_of(program), Outcome([], "done"))


def test_shrinking_keeps_only_the_operations_that_cause_the_failure() -> None:
    program = [sleep("a"), helper("bill", [sleep("b"), step("charge")]), sleep("c")]
    assert shrunk(program, lambda smaller: "charge" in str(smaller)) == [helper("bill", [step("charge")])]

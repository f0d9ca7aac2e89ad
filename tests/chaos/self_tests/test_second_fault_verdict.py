"""The verdict on failovers believes each acknowledgement and each `retry`."""

from tests.chaos.second_faults.verdict import Verdict, judge


def test_only_a_call_with_an_unknown_outcome_may_or_may_not_take_effect() -> None:
    outcomes = {f"{outcome} {count}": outcome for outcome in ("ok", "same-id", "later") for count in range(3)}
    effects = [name for name in outcomes for _ in range(int(name[-1]))]
    assert judge(outcomes, effects) == Verdict(
        acknowledged=3,
        lost=["ok 0"],
        executed_despite_refusal=["later 1", "later 2"],
        repeated=["ok 2", "same-id 2", "later 2"],
    )

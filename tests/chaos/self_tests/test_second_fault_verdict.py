"""The verdict on failovers believes each acknowledgement and each `retry`."""

from tests.chaos.second_faults.concurrent_puts import NEWER, effects_of_puts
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


def test_put_that_replaces_the_newer_value_of_the_rival_took_effect_twice() -> None:
    values = {"kept": "kept", "overwritten": NEWER, "repeated": "repeated", "mixed up": "kept"}
    verdict = judge(dict.fromkeys([*values, "missing"], "ok"), effects_of_puts(values, {"overwritten", "repeated"}))
    assert (verdict.lost, verdict.repeated) == (["mixed up", "missing"], ["repeated"])


def test_known_loss_excuses_only_the_loss_of_calls_during_the_fault() -> None:
    outcomes = dict.fromkeys(["before", "during", "repeated", "after"], "ok") | {"refused": "later"}
    verdict = judge(outcomes, ["repeated", "repeated", "refused"])
    assert verdict.violations("puts", may_be_lost={"during", "repeated", "refused"}) == [
        "2 puts were acknowledged and lost, such as before, after",
        "1 puts took effect, although their error said that nothing was changed, such as refused",
        "1 puts took effect twice, such as repeated",
    ]

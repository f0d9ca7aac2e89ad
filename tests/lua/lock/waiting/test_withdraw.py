"""lock.withdraw: a request is taken back, its places and what it was granted, as if it had never been made."""

import pytest

from tests.lua.runner import QUARANTINE_MS, Ending, Runner, detail

MODES = ("exclusive", "shared")
CALLER, OTHER_CALLER = "ca11e4", "07e4"
NOTHING, ENDED = Ending("lock_not_held"), Ending("ok")


# -- places


def test_a_place_in_a_line_that_redis_lost_is_given_up(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    run.redis.delete(run.key("waiters", "res"))
    assert run.withdraw("b") == 0
    assert "waiter_info" not in run.kinds()


@pytest.mark.parametrize("mode", MODES)
def test_who_leaves_when_it_is_its_turn_passes_it_on(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode)
    run.waiting("c")
    run.comes_at_once = False
    run.release("a")
    assert run.withdraw("b") == 1
    run.come()
    assert set(run.holders()) == {"c"}


def test_who_never_waited_withdraws_nothing(run: Runner) -> None:
    run.granted("a")
    before = run.snapshot()
    assert run.withdraw("b") == 0
    assert run.snapshot() == before


def test_the_places_in_all_lines_are_given_up(run: Runner) -> None:
    run.granted("a", resource="x")
    run.wait_all("m", "xyz")
    assert run.withdraw_all("m", "xyz") == ([1, 1, 1], [NOTHING] * 3)
    run.release("a", resource="x")
    assert run.withdraw_all("m", "xyz") == ([0, 0, 0], [NOTHING] * 3)
    assert run.kinds() == {"sessions"}


def test_in_quarantine_nothing_is_handed_on(run: Runner) -> None:
    run.lose_everything(QUARANTINE_MS)
    run.wait_all("m", "xy")
    run.waiting("s", resource="x")
    assert run.withdraw_all("m", "xy")[0] == [1, 1]
    assert (run.holders("x"), run.line("x"), run.line("y")) == ({}, ["s"], [])


# -- grants


@pytest.mark.parametrize("request_id", ["", "r1"])
@pytest.mark.parametrize("mode", MODES)
def test_a_grant_that_nobody_heard_of_goes_to_the_next_at_once(run: Runner, mode: str, request_id: str) -> None:
    token = run.granted("b", mode, request_id=request_id)
    run.waiting("c")
    named = "" if request_id else token
    assert run.withdraw_all("b", ["res"], named, request_id=request_id) == ([0], [ENDED])
    assert set(run.holders()) == {"c"}


def test_a_repeat_of_what_was_taken_back_asks_anew(run: Runner) -> None:
    tokens = run.granted_all("a", "xy")
    assert run.withdraw_all("a", "xy") == ([0, 0], [ENDED, ENDED])
    assert run.granted_all("a", "xy") > tokens


@pytest.mark.parametrize("leaving", [(CALLER, OTHER_CALLER), (OTHER_CALLER, CALLER)])
@pytest.mark.parametrize("how", ["acquire", "wait"])
def test_a_grant_is_taken_back_when_all_callers_that_were_told_of_it_have_left(
    run: Runner, how: str, leaving: tuple[str, str]
) -> None:
    tokens = run.granted_all("a", "xy", caller=CALLER)
    ask = run.acquire_all if how == "acquire" else run.wait_all
    assert ask("a", "xy", caller=OTHER_CALLER).code == "ok"
    first, last = leaving
    for _ in range(2):
        assert run.withdraw_all("a", "xy", caller=first)[1] == [NOTHING, NOTHING]
        assert (run.holders("x"), run.holders("y")) == ({"a": tokens[0]}, {"a": tokens[1]})
    assert run.withdraw_all("a", "xy", caller=last)[1] == [ENDED, ENDED]
    assert run.holders("x") == run.holders("y") == {}


def test_a_grant_that_very_many_callers_were_told_of_is_not_taken_back(run: Runner) -> None:
    callers = [f"{number:016x}" for number in range(100)]
    for caller in callers:
        run.acquire_all("a", "xy", caller=caller)
    for caller in callers:
        assert run.withdraw_all("a", "xy", caller=caller)[1] == [NOTHING, NOTHING]


def test_only_the_grant_that_is_named_ends(run: Runner) -> None:
    token = run.granted("b")
    run.release("b")
    later = run.granted("b")
    assert run.withdraw_all("b", ["res"], token, request_id="")[1] == [Ending("token_stale")]
    assert run.holders() == {"b": later}


def test_a_grant_taken_back_late_ends_no_later_hold(run: Runner) -> None:
    run.granted_all("a", "xy", ttl_ms=1_000)
    run.pass_lease(1_000)
    token = run.granted("a", resource="x")
    run.withdraw_all("a", "xy")
    assert run.holders("x") == {"a": token}


def test_the_outcome_of_another_request_stays(run: Runner) -> None:
    run.granted("b", request_id="r1")
    before = run.snapshot()
    assert run.withdraw_all("b", ["res"], request_id="r1", fingerprint="of-another")[1] == [NOTHING]
    assert run.snapshot() == before


def test_a_hold_that_was_entered_again_loses_one_of_its_entries(run: Runner) -> None:
    asked = detail(reentrant=True)
    token = run.granted("b", detail=asked)
    assert run.granted("b", request_id="r2", detail=asked) == token
    assert run.withdraw_all("b", ["res"], request_id="r2")[1] == [Ending("ok", 1)]
    assert run.withdraw_all("b", ["res"], request_id="r2")[1] == [NOTHING], "once"
    assert run.holders() == {"b": token}
    assert run.withdraw_all("b", ["res"], token, request_id="")[1] == [Ending("ok", 0)]
    assert run.holders() == {}

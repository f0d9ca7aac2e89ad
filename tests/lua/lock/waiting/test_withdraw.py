"""lock.withdraw: undoes a request, both its queue positions and its grants."""

import pytest

from tests.lua.runner import QUARANTINE_MS, Ending, Runner, detail

MODES = ("exclusive", "shared")
CALLER, OTHER_CALLER = "ca11e4", "07e4"
NOTHING, ENDED = Ending("lock_not_held"), Ending("ok")


# -- queue positions


def test_withdraw_cleans_up_after_a_wait_queue_that_redis_lost(run: Runner) -> None:
    run.granted("a")
    run.waiting("b")
    run.redis.delete(run.key("waiters", "res"))
    assert run.withdraw("b") == 0
    assert "waiter_info" not in run.kinds()


@pytest.mark.parametrize("mode", MODES)
def test_a_notified_waiter_that_withdraws_passes_the_lock_on(run: Runner, mode: str) -> None:
    run.granted("a")
    run.waiting("b", mode)
    run.waiting("c")
    run.claims_at_once = False
    run.release("a")
    assert run.withdraw("b") == 1
    run.claim_locks()
    assert set(run.holders()) == {"c"}


def test_withdraw_of_an_unknown_waiter_changes_nothing(run: Runner) -> None:
    run.granted("a")
    before = run.snapshot()
    assert run.withdraw("b") == 0
    assert run.snapshot() == before


def test_multi_lock_withdraw_leaves_every_queue(run: Runner) -> None:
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
def test_a_grant_whose_response_was_lost_goes_to_the_next_waiter_at_once(
    run: Runner, mode: str, request_id: str
) -> None:
    token = run.granted("b", mode, request_id=request_id)
    run.waiting("c")
    named = "" if request_id else token
    assert run.withdraw_all("b", ["res"], named, request_id=request_id) == ([0], [ENDED])
    assert set(run.holders()) == {"c"}


def test_a_retry_of_a_withdrawn_request_acquires_again(run: Runner) -> None:
    tokens = run.granted_all("a", "xy")
    assert run.withdraw_all("a", "xy") == ([0, 0], [ENDED, ENDED])
    assert run.granted_all("a", "xy") > tokens


@pytest.mark.parametrize("leaving", [(CALLER, OTHER_CALLER), (OTHER_CALLER, CALLER)])
@pytest.mark.parametrize("how", ["acquire", "wait"])
def test_a_grant_is_revoked_only_when_every_caller_that_received_it_has_withdrawn(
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


def test_a_grant_sent_to_very_many_callers_is_not_revoked(run: Runner) -> None:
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


def test_a_late_withdrawal_does_not_end_a_later_hold(run: Runner) -> None:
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


def test_withdrawing_a_reentry_decrements_the_hold_count(run: Runner) -> None:
    asked = detail(reentrant=True)
    token = run.granted("b", detail=asked)
    assert run.granted("b", request_id="r2", detail=asked) == token
    assert run.withdraw_all("b", ["res"], request_id="r2")[1] == [Ending("ok", 1)]
    assert run.withdraw_all("b", ["res"], request_id="r2")[1] == [NOTHING], "once"
    assert run.holders() == {"b": token}
    assert run.withdraw_all("b", ["res"], token, request_id="")[1] == [Ending("ok", 0)]
    assert run.holders() == {}

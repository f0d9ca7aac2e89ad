"""lock.force_release: ends only the named holds."""

import pytest

from tests.lua.runner import HANDED, KEEP_MS, Runner, published_on

MODES = ("exclusive", "shared")


@pytest.mark.parametrize("mode", MODES)
def test_a_forced_release_is_recorded_with_its_reason(run: Runner, mode: str) -> None:
    run.record(KEEP_MS)
    token = run.granted("a", mode)
    assert run.force_release(("a", token), reason="host is gone").fields == [1]
    assert run.events()[-1][1:] == ("released", "res", "a", token, mode, {"reason": "host is gone"})
    assert run.holders() == {}


def test_only_the_holds_that_are_named_end(run: Runner) -> None:
    tokens = {owner: run.granted(owner, "shared") for owner in "abc"}
    assert run.force_release(("a", tokens["a"]), ("b", tokens["b"] + 1), ("x", tokens["c"])).fields == [1]
    assert run.holders() == {owner: tokens[owner] for owner in "bc"}


def test_an_upgraded_hold_ends_and_a_later_one_of_the_same_owner_stays(run: Runner) -> None:
    """Both have a different token from the one that the operator saw."""
    seen = run.granted("a", "shared")
    upgraded = run.upgrade("a", seen).fields[0]
    run.downgrade("a", upgraded)
    again = run.upgrade("a", upgraded).fields[0]
    assert run.force_release(("a", upgraded)).fields == [1, b"a", b"%d" % again]
    later = run.upgrade("a", run.granted("a", "shared")).fields[0]
    assert run.force_release(("a", seen), ("a", again)).fields == [0]
    assert run.holders() == {"a": later}


def test_a_forced_release_hands_over_and_a_retry_does_nothing(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    with published_on(run, HANDED) as handed:
        assert run.force_release(("a", token)).fields == [1]
    assert len(handed) == 1
    assert list(run.holders()) == ["b"]
    before = run.snapshot()
    assert run.force_release(("a", token)).fields == [0]
    assert run.snapshot() == before
    assert run.release("a", token).code == "lock_not_held"
    assert run.renew("a", token).code == "lock_lost"


def test_a_forced_release_hands_nothing_over_in_a_quarantine(run: Runner) -> None:
    token = run.granted("a")
    run.waiting("b")
    run.install(run.generation + 1, quarantine_ms=10_000)
    assert run.force_release(("a", token)).fields == [1]
    assert run.holders() == {}
    assert run.line() == ["b"]


def test_a_hundred_holds_end_in_one_call(run: Runner) -> None:
    holds = [(f"r{number}", run.granted(f"r{number}", "shared")) for number in range(101)]
    assert run.force_release(*holds).fields == [100]
    assert run.holders() == dict(holds[100:])

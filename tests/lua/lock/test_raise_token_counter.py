"""lock.raise_token_counter: the counter reveals that data was rolled back.

It rises even when nothing is granted, and no script grants while it is lower than a token that its caller knows of."""

from collections.abc import Callable

import pytest

from tests.lua.runner import COUNTER_BITS, Reply, Runner


def mark(run: Runner) -> int:
    reply = run.call("lock.raise_token_counter", "")
    assert reply.code == "ok"
    return int(reply.fields[0])


def test_every_mark_is_above_the_tokens_before_it_and_below_those_after_it(run: Runner) -> None:
    numbers = [run.granted("a"), mark(run), mark(run), run.granted("b", resource="other")]
    assert numbers == sorted(set(numbers))


def test_a_quarantine_is_left_as_it_is(run: Runner) -> None:
    run.lose_everything(60_000)
    before = run.snapshot()
    assert mark(run) == 0
    assert run.snapshot() == before


def upgrade(run: Runner, highest: int) -> Reply:
    token = run.holders("shared").get("a") or run.granted("a", "shared", resource="shared")
    return run.upgrade("a", token, resource="shared", highest_token=highest)


GRANTS: dict[str, Callable[[Runner, int], Reply]] = {
    "lock.acquire": lambda run, highest: run.acquire("a", highest_token=highest),
    "lock.wait": lambda run, highest: run.wait("a", highest_token=highest),
    "lock.upgrade": upgrade,
}


@pytest.mark.parametrize("name", GRANTS)
def test_nothing_is_granted_while_the_counter_is_below_a_token_that_was_given(run: Runner, name: str) -> None:
    GRANTS[name](run, 2**53)  # the first time prepares what is granted
    before, counted = run.snapshot(), mark(run)
    after = run.snapshot()
    assert GRANTS[name](run, counted + 1) == ("fence_missing", [])
    assert run.snapshot() == after != before
    assert GRANTS[name](run, counted).code == "ok"


@pytest.mark.parametrize("name", GRANTS)
def test_no_quarantine_ends_with_a_counter_below_a_token_that_was_given(run: Runner, name: str) -> None:
    """The data went back to a moment within the quarantine, whose time is over."""
    shared = run.granted("a", "shared", resource="shared")
    run.lose_everything(60_000)
    run.restore("a", shared, "shared", 90_000, resource="shared")
    run.pass_time(60_000)
    floor, before = run.generation << COUNTER_BITS, run.snapshot()
    assert GRANTS[name](run, floor + 1) == ("fence_missing", [])
    assert run.snapshot() == before
    assert GRANTS[name](run, floor).code == "ok"

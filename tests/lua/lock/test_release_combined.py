"""lock.release_combined: each lock is treated as it would be alone, or left unchanged."""

from collections.abc import Callable

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from tests.lua.lock.combined_calls import release_combined
from tests.lua.runner import COUNTER_BITS, GENERATION, Runner

FIRST_TOKEN = (GENERATION << COUNTER_BITS) + 1


NOT_SIMPLY_HELD: dict[str, Callable[[Runner], object]] = {
    "free": lambda _: None,
    "other owner": lambda run: run.granted("b"),
    "other token": lambda run: (run.granted("a", resource="x"), run.granted("a")),
    "shared": lambda run: run.granted("a", "shared"),
    "long lease": lambda run: run.granted("a", ttl_ms=LEASE_MS_SHORT + 1),
    "waiter": lambda run: (run.granted("a"), run.waiting("b")),
    "events": lambda run: (run.granted("a"), run.record()),
}


@pytest.mark.parametrize("case", NOT_SIMPLY_HELD)
def test_release_that_needs_more_than_a_delete_is_left_undone(run: Runner, case: str) -> None:
    NOT_SIMPLY_HELD[case](run)
    before = run.snapshot()
    assert release_combined(run, ("res", "a", FIRST_TOKEN)).fields == [0]
    assert run.snapshot() == before

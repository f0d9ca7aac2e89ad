"""Tests that known bugs can be injected, and that runs find them."""

import pytest

from tests.simulator.forks import in_fork
from tests.simulator.known_bugs import KNOWN_BUGS, KnownBug, find
from tests.simulator.plan import Spec
from tests.simulator.redis import determinism


@pytest.mark.parametrize("one", KNOWN_BUGS, ids=lambda one: one.name)
def test_a_known_bug_applies_to_the_sources(one: KnownBug) -> None:
    in_fork(one.inject)


@pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")
def test_a_known_bug_is_found() -> None:
    (one,) = (one for one in KNOWN_BUGS if one.name == "dead letters with equal names replace each other")
    assert find(one, [Spec(10)], jobs=1)  # a run with dead letters

"""Tests that known bugs can be injected, and that runs find them."""

from itertools import islice

import pytest

from tests.chaos.clients.dead_letter_clients import DEAD_LETTER_CLIENTS
from tests.simulator.forks import in_fork
from tests.simulator.known_bugs import KNOWN_BUGS, KnownBug, find
from tests.simulator.plan import Plan, Spec, plans_with
from tests.simulator.redis import determinism

DURATION_S_MIN = 1.0
"""In this time the dead-letter clients send some hundred requests, which is enough to hit the bug."""
RUNS_MAX = 3
"""The first run nearly always finds the bug. The others run only if it does not."""


@pytest.mark.slow
@pytest.mark.parametrize("one", KNOWN_BUGS, ids=lambda one: one.name)
def test_a_known_bug_applies_to_the_sources(one: KnownBug) -> None:
    in_fork(one.inject)


def _has_dead_letters(plan: Plan) -> bool:
    return set(DEAD_LETTER_CLIENTS) <= set(plan.clients) and plan.ends_at_s >= DURATION_S_MIN


def _dead_letter_clients_only(plan: Plan) -> Spec:
    """Remove the other clients and all faults, so that no fault can hide the bug or slow the run down."""
    clients = tuple(at for at, client in enumerate(plan.clients) if client in DEAD_LETTER_CLIENTS)
    return Spec(plan.seed, faults=(), clients=clients)


@pytest.mark.slow
@pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")
def test_a_known_bug_is_found() -> None:
    (one,) = (one for one in KNOWN_BUGS if one.name == "dead letters with equal names replace each other")
    plans = islice(plans_with(_has_dead_letters), RUNS_MAX)
    assert any(find(one, [_dead_letter_clients_only(plan)], jobs=1) for plan in plans)

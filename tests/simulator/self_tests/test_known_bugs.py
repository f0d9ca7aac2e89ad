"""Tests that known bugs can be injected, and that runs find them."""

from collections.abc import Sequence
from itertools import islice

import pytest

from tests.chaos.clients.dead_letter_clients import DEAD_LETTER_CLIENTS
from tests.chaos.workload import ClientFunction
from tests.harness.forking import forks_with_threads
from tests.simulator.clients.concurrent_puts import CONCURRENT_PUTS
from tests.simulator.forks import in_fork
from tests.simulator.known_bugs import KNOWN_BUGS, KnownBug, find
from tests.simulator.plan import Plan, Spec, plans_with
from tests.simulator.redis import determinism

DURATION_S_MIN = 1.0
"""In this time the clients send some hundred requests, which is enough to hit the bug."""
RUNS_MAX = 3
"""The first run nearly always finds the bug. The others run only if it does not."""


@pytest.mark.parametrize("one", KNOWN_BUGS, ids=lambda one: one.name)
@pytest.mark.release
@forks_with_threads
def test_a_known_bug_applies_to_the_sources(one: KnownBug) -> None:
    in_fork(one.inject)


def _only(clients: Sequence[ClientFunction], plan: Plan) -> Spec:
    """Remove the other clients and all faults, so that no fault can hide the bug or slow the run down."""
    return Spec(plan.seed, faults=(), clients=tuple(at for at, client in enumerate(plan.clients) if client in clients))


@pytest.mark.slow
@pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")
@pytest.mark.parametrize(
    ("name", "clients"),
    [
        ("dead letters with equal names replace each other", DEAD_LETTER_CLIENTS),
        ("combined puts go alone if their outcome is unknown", CONCURRENT_PUTS),
    ],
    ids=("dead letters", "combined puts"),
)
@forks_with_threads
def test_a_known_bug_is_found(name: str, clients: Sequence[ClientFunction]) -> None:
    (one,) = (one for one in KNOWN_BUGS if one.name == name)
    plans = plans_with(lambda plan: set(clients) <= set(plan.clients) and plan.ends_at_s >= DURATION_S_MIN)
    assert any(find(one, [_only(clients, plan)], jobs=1) for plan in islice(plans, RUNS_MAX))

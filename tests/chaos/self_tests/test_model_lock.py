"""The checkers never flag a lock that is right, and do flag each way to be wrong."""

import random
from typing import get_args

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.chaos.checkers import LOCKS
from tests.chaos.history import History
from tests.chaos.model_lock import Bug, run_workload

SEEDS = 40
"""Histories tried until one shows a bug."""


def rules_broken(history: History) -> set[str]:
    return {violation.rule for checker in LOCKS for violation in checker(history)}


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(rng=st.randoms(use_true_random=False), clients=st.integers(1, 7), shared=st.booleans())
def test_a_correct_model_lock_is_never_flagged(rng: random.Random, clients: int, shared: bool) -> None:
    history = run_workload(rng, clients=clients, operations=60, shared=shared)
    assert rules_broken(history) == set()


SHOWN_BY: dict[Bug, str] = {
    "ignores the lease": "two holders",
    "forgets": "two holders",
    "repeats tokens": "tokens rise",
    "lets strangers release": "owner-aware mutex",
    "lets readers in": "two holders",
    "promises a repeat the whole lease": "two holders",
    "shortens leases": "lease shortened",
}


@pytest.mark.parametrize("bug", SHOWN_BY)
def test_a_buggy_model_lock_is_flagged(bug: Bug) -> None:
    for seed in range(SEEDS):
        history = run_workload(random.Random(seed), clients=5, operations=100, shared=bug == "lets readers in", bug=bug)
        if SHOWN_BY[bug] in rules_broken(history):
            return
    pytest.fail(f"no history of {SEEDS} shows a lock that {bug}")


def test_every_bug_is_tried() -> None:
    assert set(SHOWN_BY) == set(get_args(Bug)) - {""}

"""Tests of whole simulated runs, with clients and faults."""

import os
import subprocess
import sys
from contextlib import closing

import pytest

from tests.harness.forking import forks_with_threads
from tests.harness.support import ROOT
from tests.simulator.clients import programs
from tests.simulator.coverage import Coverage
from tests.simulator.plan import ANY_LEASE_MS, FAULT_KINDS_MAX, Plan, Spec, plans_with
from tests.simulator.redis import determinism
from tests.simulator.sweep import run_specs

pytestmark = pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")

SEEDS = 10
"""Two workers take five seeds each, so two clusters are booted."""


@pytest.mark.slow
@forks_with_threads
def test_many_seeds_begin_at_once() -> None:
    with closing(run_specs([Spec(seed) for seed in range(20_000)], jobs=1)) as runs:
        assert next(runs).requests


@pytest.mark.slow
@forks_with_threads
def test_no_guarantee_is_violated() -> None:
    coverage, requests = Coverage(), 0
    for result in run_specs([Spec(seed) for seed in range(SEEDS)], jobs=2):
        coverage.add(result)
        assert not result.violations, result.spec.command
        assert not result.defects, result.spec.command
        assert result.requests > 20
        requests += result.requests
    assert requests > 100 * SEEDS
    assert coverage.pairs > SEEDS


def _is_varied_and_short(plan: Plan) -> bool:
    """Return whether a plan has programs, many kinds of fault, and no long lease that recovery must wait for."""
    has_programs = not set(plan.clients).isdisjoint((*programs.LOCKING, *programs.WORKING, *programs.CACHING))
    kinds = {scheduled.fault.name for scheduled in plan.schedule}
    return has_programs and len(kinds) >= FAULT_KINDS_MAX and plan.lease_ms < max(ANY_LEASE_MS)


@pytest.mark.release
@forks_with_threads
def test_a_seed_repeats_a_run_byte_for_byte_with_all_its_faults_and_clients() -> None:
    spec = Spec(next(plans_with(_is_varied_and_short)).seed, with_digest=True)
    (result,) = run_specs([spec], jobs=1)
    # Another hash seed changes the order of sets. The run must not depend on that order.
    again = subprocess.run(
        [sys.executable, *spec.command.split()[1:], "--story"],
        env={**os.environ, "PYTHONHASHSEED": "7"},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )
    assert f"trace {result.digest}" in again.stdout
    assert "acquire 'kept' through" in again.stdout, "the story of a run that passes has its requests"

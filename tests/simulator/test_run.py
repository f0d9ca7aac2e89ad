"""Clients at work among faults, in a simulated cluster."""

import os
import subprocess
import sys
from contextlib import closing

import pytest
from simpul.request_id import new_request_id

from tests.simulator.coverage import Coverage
from tests.simulator.plan import Spec
from tests.simulator.redis import determinism
from tests.simulator.sweep import run_specs
from tests.support import ROOT

pytestmark = pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")

SEEDS = 10
"""Two processes take five each, so that there are two clusters to be started."""


def test_many_seeds_begin_at_once() -> None:
    with closing(run_specs([Spec(seed) for seed in range(20_000)], jobs=1)) as runs:
        assert next(runs).requests


def test_no_promise_is_broken() -> None:
    coverage = Coverage()
    for result in run_specs([Spec(seed) for seed in range(SEEDS)], jobs=2):
        coverage.add(result)
        assert not result.violations, result.spec.command
        assert not result.defects, result.spec.command
        assert result.requests > 50
    assert coverage.pairs > SEEDS


def test_a_seed_repeats_a_run_byte_for_byte_with_all_its_faults_and_clients() -> None:
    spec = Spec(8, with_digest=True)  # with programs, and faults of many kinds
    new_request_id()  # as other tests of this process have done
    (result,) = run_specs([spec], jobs=1)
    # Python gives strings other hashes in each process, and sets another order.
    again = subprocess.run(
        [sys.executable, *spec.command.split()[1:]],
        env={**os.environ, "PYTHONHASHSEED": "7"},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )
    assert f"trace {result.digest}" in again.stdout

"""Clients at work among faults, in a simulated cluster."""

import os
import subprocess
import sys
from contextlib import closing

import pytest
from simpul.request_id import new_request_id

from tests.simulator.coverage import Coverage
from tests.simulator.plan import Spec
from tests.simulator.redis import sealed
from tests.simulator.sweep import lives
from tests.support import ROOT

pytestmark = pytest.mark.skipif(bool(sealed.why_not()), reason=sealed.why_not() or "it can run")

SEEDS = 10
"""Two processes take five each, so that there are two clusters to be started."""


def test_many_seeds_begin_at_once() -> None:
    with closing(lives([Spec(seed) for seed in range(20_000)], jobs=1)) as runs:
        assert next(runs).requests


def test_no_promise_is_broken() -> None:
    coverage = Coverage()
    for life in lives([Spec(seed) for seed in range(SEEDS)], jobs=2):
        coverage.add(life)
        assert not life.violations, life.spec.command
        assert not life.defects, life.spec.command
        assert life.requests > 50
    assert coverage.pairs > SEEDS


def test_a_seed_repeats_a_run_byte_for_byte_with_all_its_faults_and_clients() -> None:
    spec = Spec(8, wants_digest=True)  # with programs, and faults of many kinds
    new_request_id()  # as other tests of this process have done
    (life,) = lives([spec], jobs=1)
    # Python gives strings other hashes in each process, and sets another order.
    again = subprocess.run(
        [sys.executable, *spec.command.split()[1:]],
        env={**os.environ, "PYTHONHASHSEED": "7"},
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )
    assert f"trace {life.digest}" in again.stdout

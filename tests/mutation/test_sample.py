"""Runs a small sample of the mutants. `make mutants` runs all of them."""

import subprocess
import sys

import pytest

from tests.support import ROOT


@pytest.mark.timeout(600)  # half a minute of processor time
def test_the_lua_tests_kill_a_sample_of_mutants() -> None:
    command = [sys.executable, "-m", "tests.mutation", "--sample", "--jobs", "1"]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr

"""Which cases CI runs, and which it leaves to `make check-release`."""

import subprocess
import sys

import pytest

from tests.harness.support import ROOT

pytestmark = pytest.mark.slow

TESTS = """
import pytest
from tests.harness.suite.release_tier import cases

letters, digits = pytest.mark.parametrize("letter", "ab"), pytest.mark.parametrize("digit", "12")

@pytest.mark.slow
@pytest.mark.each_value
@digits
@letters
class TestProduct:
    def test_first(self, letter, digit): pass
    def test_second(self, letter, digit): pass

@pytest.mark.each_value
@digits
@letters
def test_quick(letter, digit): pass

@pytest.mark.slow
@pytest.mark.each_value("letter")
@digits
@letters
def test_named(letter, digit): pass

@pytest.mark.parametrize("seed", cases([1, 2], in_ci=[1]))
def test_seeds(seed): pass

@pytest.mark.slow
@pytest.mark.first_cases(1)
@letters
def test_variants(letter): pass
"""


def test_release_tier_gets_further_combinations_and_seeds_but_no_quick_case_of_a_product(tmp_path):
    (tmp_path / "test_sample.py").write_text(TESTS)
    options = ["-c", ROOT / "pyproject.toml", "--rootdir", tmp_path, "-o", f"pythonpath={ROOT}", "-p", "tests.conftest"]
    command = [sys.executable, "-m", "pytest", *options, "-rp", "--durations=1", "-m", "slow and release", tmp_path]
    output = subprocess.check_output(command, cwd=tmp_path, text=True)
    assert [line.rpartition("::test_")[2] for line in output.splitlines() if line.startswith("PASSED")] == [
        "first[a-2]",
        "first[b-1]",
        "second[a-1]",
        "second[b-2]",
        "named[a-2]",
        "named[b-2]",
        "seeds[2]",
        "variants[b]",
    ]
    assert "8 cases  test_sample.py" in output

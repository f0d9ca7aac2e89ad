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


def run_release_tier(tmp_path, source):
    (tmp_path / "test_sample.py").write_text(source)
    options = ["-c", ROOT / "pyproject.toml", "--rootdir", tmp_path, "-o", f"pythonpath={ROOT}", "-p", "tests.conftest"]
    command = [sys.executable, "-m", "pytest", *options, "-rp", "--durations=1", "-m", "slow and release", tmp_path]
    return subprocess.check_output(command, cwd=tmp_path, text=True)


@pytest.mark.needs_server("redis-6.2", "valkey-9")
def test_release_tier_gets_the_repeats_on_newer_servers_but_no_case_that_only_they_have(tmp_path):
    source = """
import pytest

@pytest.mark.slow
@pytest.mark.parametrize(("flavour", "case"), [("valkey-9", "a"), ("redis-6.2", "a"), ("valkey-9", "b")])
def test_servers(flavour, case): pass
"""
    passed = [line for line in run_release_tier(tmp_path, source).splitlines() if line.startswith("PASSED")]
    assert passed == ["PASSED test_sample.py::test_servers[valkey-9-a]"]


def test_release_tier_gets_further_combinations_and_seeds_but_no_quick_case_of_a_product(tmp_path):
    output = run_release_tier(tmp_path, TESTS)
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

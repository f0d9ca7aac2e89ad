"""The stages of `.ci/run`. Shell scripts stand for make and the package managers."""

import os
import re
import subprocess

import pytest
import yaml

from tests.harness.support import ROOT

pytestmark = pytest.mark.slow


def prerequisites_of(target):
    return re.search(rf"^{target}: ([^#\n]+)", (ROOT / "Makefile").read_text(), re.MULTILINE)[1].split()


def run_ci(folder, failing="none"):
    programs = {
        "make": f'case " $* " in *" {failing} "*) exit 2 ;; esac',
        "dpkg-query": "echo installed",
        "micromamba": "",
    }
    for name, script in programs.items():
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)
    env = {"PATH": f"{folder}:{os.environ['PATH']}"}
    ended = subprocess.run(["bash", ROOT / ".ci/run"], env=env, capture_output=True, text=True, check=False)
    summary = ended.stdout.partition("ci: summary")[2]
    return ended.returncode, {stage: result for result, stage in re.findall(r"(ok|FAILED) .* make (\S+)", summary)}


def test_ci_runs_the_linters_first_then_make_test_and_the_rest_of_make_check(tmp_path):
    code, results = run_ci(tmp_path)
    linters, tests = prerequisites_of("linters"), prerequisites_of("check")[1:]
    stages = list(results)
    assert code == 0
    assert set(stages[: len(linters)]) == set(linters)
    assert set(stages[len(linters) :]) == {"test", *tests}


@pytest.mark.parametrize("failing", ["lint", "js-lint", "test", "test-newest-python", "install-test"])
def test_failed_stage_fails_ci_and_hides_no_later_stage(tmp_path, failing):
    code, results = run_ci(tmp_path, failing)
    assert (code, results.pop(failing)) == (1, "FAILED")
    assert set(results.values()) == {"ok"}
    assert "test-slow" in results


def test_workflow_runs_every_part_of_make_check():
    workflow = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())
    targets = " ".join(workflow["jobs"]["test"]["strategy"]["matrix"]["target"]).split()
    assert set(targets) >= {"test", *prerequisites_of("check")}

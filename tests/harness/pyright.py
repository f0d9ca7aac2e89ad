"""Runs the version of pyright that tools/make/programs.mk pins."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.support import ROOT

_PROGRAM = ROOT / "build/pyright/node_modules/.bin/pyright"


def assert_passes_pyright(folder: Path, target: str) -> None:
    if not _PROGRAM.exists():
        pytest.skip("pyright is not installed; make pyright installs it")
    command = [str(_PROGRAM), "--pythonpath", sys.executable, target]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr

"""Pyright understands the client's types as mypy does. It is run where it is installed: `npm install -g pyright`."""

import shutil
import subprocess
import sys

import pytest

from tests.harness.support import ROOT

PYRIGHT = shutil.which("pyright")


@pytest.mark.skipif(PYRIGHT is None, reason="pyright is not installed (npm install -g pyright)")
def test_pyright_knows_the_type_of_the_data_of_a_message() -> None:
    command = [str(PYRIGHT), "--pythonpath", sys.executable, "tests/client/typed_program.py"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout

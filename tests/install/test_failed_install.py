"""`make run` after an installation that fails. Shell scripts stand for Pythons of two versions."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.harness.support import ROOT

PYTHON = """#!/bin/sh
case "$1 $2" in
    "-m venv") mkdir -p "$3/bin" && cp "$0" "$3/bin/python" && touch "$3/pyvenv.cfg" ;;
    "-m pip") {pip} ;;
    *) echo "Python {version}.0" ;;
esac
"""
NO_WHEEL = (
    "echo '  Downloading orjson-3.13.0.tar.gz (5 MB)'; echo '  error: subprocess-exited-with-error'; seq 90; exit 1"
)
NO_SPACE = "seq 90; echo 'ERROR: No space left on device'; exit 1"


def install(folder: Path, python: str) -> subprocess.CompletedProcess[str]:
    command = ["make", ".venv/.run", f"PYTHON=./{python}"]
    env = {"PATH": os.environ["PATH"]}
    return subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("pip", "cause"),
    [(NO_WHEEL, "no wheel for Python 3.15.0 on this system: orjson-3.13.0"), (NO_SPACE, "No space left on device")],
    ids=["no wheel", "no space"],
)
def test_failed_install_names_its_cause_and_another_python_then_works(tmp_path: Path, pip: str, cause: str) -> None:
    shutil.copytree(ROOT / "tools/make", tmp_path / "tools/make")
    for name in ("Makefile", "pyproject.toml", "constraints.txt", "tools/pip-install"):
        shutil.copy(ROOT / name, tmp_path / name)
    for version, command in {"3.15": pip, "3.13": "true"}.items():
        python = tmp_path / f"python{version}"
        python.write_text(PYTHON.format(version=version, pip=command))
        python.chmod(0o755)

    failed = install(tmp_path, "python3.15")
    assert failed.returncode != 0
    assert cause in failed.stderr
    assert "PYTHON=python3.13" in failed.stderr
    assert len(failed.stderr.splitlines()) < 10

    assert install(tmp_path, "python3.13").returncode == 0
    assert "There is no ./misspelt" in install(tmp_path, "misspelt").stdout
    assert "up to date" in install(tmp_path, "python3.13").stdout

    (tmp_path / ".venv/own-package").touch()
    broken = tmp_path / "without-venv"
    broken.write_text('#!/bin/sh\ncase "$*" in *ensurepip* | "-m venv"*) exit 1 ;; esac\n')
    broken.chmod(0o755)
    assert "python3-venv" in install(tmp_path, broken.name).stdout
    assert (tmp_path / ".venv/own-package").exists()

    replaced = install(tmp_path, "python3.15")
    (kept,) = tmp_path.rglob("own-package")
    assert str(kept.parent.relative_to(tmp_path)) in replaced.stdout

"""Which Python makes the environment. Shell scripts stand for Pythons that are too old or new enough."""

import subprocess
from pathlib import Path

import pytest

from tests.harness.support import ROOT


@pytest.mark.parametrize(
    ("new_enough", "chosen"),
    [(["python3", "python3.13"], "python3"), (["python3.11", "python3.13"], "python3.13"), ([], "python3")],
)
def test_versioned_python_is_chosen_only_if_python3_is_too_old(
    tmp_path: Path, new_enough: list[str], chosen: str
) -> None:
    for name in ("python3", *new_enough):
        (tmp_path / name).write_text(f"#!/bin/sh\nexit {0 if name in new_enough else 1}\n")
        (tmp_path / name).chmod(0o755)
    found = subprocess.check_output([ROOT / "tools/find-python"], env={"PATH": str(tmp_path)}, text=True)
    assert found == f"{chosen}\n"

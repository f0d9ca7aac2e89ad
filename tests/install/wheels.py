"""`make run` and `make test` need no compiler on other systems than this one.

These tests need uv and a package index, so only `make wheels-test` collects them. pip would evaluate the markers of
constraints.txt for this machine.
"""

import re
import subprocess
import sys

import pytest

from tests.harness.support import ROOT
from tests.install.metadata import CLIENT

PYTHONS = re.findall(r"Python :: (3\.\d+)", "\n".join(CLIENT["classifiers"]))
ENVIRONMENT_RULES = (ROOT / "tools/make/environment.mk").read_text()
CORE_PACKAGES = re.search(r"^CORE_PACKAGES := (.+)", ENVIRONMENT_RULES, re.MULTILINE)[1].split()


@pytest.mark.parametrize("python", PYTHONS)
@pytest.mark.parametrize("system", ["Intel Mac", "Arm Mac", "Arm Linux"])
def test_every_package_of_make_run_and_make_test_has_a_wheel(system: str, python: str) -> None:
    glibc = "2_39" if python == "3.15" else "2_28"  # for orjson, as install.md says
    platform = {
        "Intel Mac": "x86_64-apple-darwin",
        "Arm Mac": "aarch64-apple-darwin",
        "Arm Linux": f"aarch64-manylinux_{glibc}",
    }[system]
    command = ["uv", "pip", "compile", "--python", sys.executable, "--only-binary", ":all:"]
    command += ["--python-platform", platform, "--python-version", python]
    command += ["--constraints", "constraints.txt", "pyproject.toml", "-"]
    packages = "\n".join(["hatchling", *CORE_PACKAGES])
    resolved = subprocess.run(command, cwd=ROOT, input=packages, capture_output=True, text=True, check=False)
    assert resolved.returncode == 0, resolved.stderr

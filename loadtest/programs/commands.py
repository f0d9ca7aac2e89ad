"""The commands that start a program of this folder which exists in both languages."""

import shutil
import subprocess
import sys
from pathlib import Path

from loadtest.stage import Missing
from tests.harness.support import ROOT

_FOLDER = Path(__file__).parent


def python_command(program: str) -> tuple[str, ...]:
    return sys.executable, "-P", str(_FOLDER / f"{program}.py")


def node_command(program: str) -> tuple[str, ...]:
    """Builds the client first. Raises Missing."""
    package = ROOT / "client" / "js"
    subprocess.run(["make", "--silent", "js"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    if not (shutil.which("node") and (package / "node_modules").is_dir()):
        raise Missing("Node 20", "make node")
    return "node", str(_FOLDER / f"{program}.cjs"), str(package)


CLIENTS = {"async Python": python_command, "TypeScript": node_command}

"""The commands that start a program of this folder which exists in both languages."""

import shutil
import subprocess
import sys
from pathlib import Path

from loadtest.stage import BenchError, Missing, Stage
from tests.harness.support import ROOT

_FOLDER = Path(__file__).parent
_PACKAGE = ROOT / "client" / "js"


def python_command(program: str) -> tuple[str, ...]:
    return sys.executable, "-P", str(_FOLDER / f"{program}.py")


def node_command(program: str, package: Path | None = None) -> tuple[str, ...]:
    """`package` is a built client. By default, that of this checkout is built first. Raises Missing."""
    return "node", str(_FOLDER / f"{program}.cjs"), str(package or _build_own_client())


def _build_own_client() -> Path:
    subprocess.run(["make", "--silent", "js"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    if not (shutil.which("node") and (_PACKAGE / "node_modules").is_dir()):
        raise Missing("Node 20", "make node")
    return _PACKAGE


def built_client(stage: Stage, tree: Path) -> Path:
    """The TypeScript client of any tree. Another tree's is built in a copy, with our tools. Raises Missing."""
    own = _build_own_client()
    if tree == ROOT:
        return own
    if not (tree / "client" / "js").is_dir():
        raise BenchError("the other tree has no TypeScript client: compare with a later one")
    copy = stage.folder()
    package = copy / "client" / "js"
    shutil.copytree(tree / "client" / "js", package, ignore=shutil.ignore_patterns("node_modules", "dist"))
    (copy / "docs").symlink_to(tree / "docs")
    (package / "node_modules").symlink_to(own / "node_modules")
    built = subprocess.run(["npm", "run", "build"], cwd=package, capture_output=True, text=True, check=False)
    if built.returncode:
        raise BenchError(f"the other tree's TypeScript client cannot be built: {built.stdout} {built.stderr}")
    return package


CLIENTS = {"async Python": python_command, "TypeScript": node_command}

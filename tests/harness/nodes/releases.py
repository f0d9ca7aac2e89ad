"""Released commits as source trees that nodes can be started from. This needs the history of the repository."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.support import ROOT, NodeProcess

COMMITS = {
    "0.1.0": "546abae0",
    "0.2.0": "9a45cce3",
    "0.3.0": "272d12dd",
    "0.4.0": "b116ad40",
    "0.5.0": "3c2a413c",
    "0.6.0": "536836cf",
    "0.7.0": "a41d4839",
    "0.8.0": "6bc2e899",
    "0.9.0": "687f234a",
    "0.10.0": "db025306",
    "0.11.0": "f4f14a40",
    "0.12.0": "22f8991f",
    "0.13.0": "33a910f1",
    "0.14.0": "b5a036f1",
    "0.15.0": "cef51c49",
    "0.16.0": "41e789cc",
    "0.17.0": "f0110ef9",
    "0.18.0": "b74e4795",
    "0.19.0": "c84051a6",
}
"""The commit of each release, oldest first. No other test file names one."""
LAYOUT_2_BUILD = "15a6938d"
"""A build before 0.1.0 that had the same version, and wrote Redis layout 2."""
LATEST = list(COMMITS.values())[-1]
"""The release from which the checkout must be reached node by node."""


def commits_since(version: str) -> list[str]:
    """The commits of this release and of all later ones."""
    return list(COMMITS.values())[list(COMMITS).index(version) :]


def node_command(tree: Path) -> tuple[str, ...]:
    """The command that starts a node from the source tree of any release, which must be on the PYTHONPATH.

    `simpul node` would use the installed entry points, and those name the modules of this checkout.
    """
    package = tree / "service" / "simpul_server"
    if not package.is_dir():
        package = tree / "service"
    module = next(name for name in ("startup", "main", "program") if (package / "cli" / f"{name}.py").exists())
    return sys.executable, "-P", "-c", f"from {package.name}.cli.{module} import node; node()"


class Release:
    def __init__(self, commit: str, folder: Path) -> None:
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=False)
        if archive.returncode:
            raise SystemExit(f"git cannot show {commit}; try git fetch --unshallow: {archive.stderr.decode().strip()}")
        self.tree = folder / commit
        self.tree.mkdir(parents=True, exist_ok=True)
        subprocess.run(["tar", "-xf", "-"], input=archive.stdout, cwd=self.tree, check=True)
        self.package = "simpul_server" if (self.tree / "service" / "simpul_server").is_dir() else "service"
        root = self.tree if self.package == "service" else self.tree / "service"
        self.python_path = os.pathsep.join((str(root), str(self.tree / "client")))

    def install(self, node: NodeProcess) -> NodeProcess:
        """From its next start on, the node is of this release. It has the packages of this environment."""
        node.env["PYTHONPATH"] = self.python_path
        node.command = node_command(self.tree)
        return node

    def run(self, program: str, *arguments: str) -> bytes:
        """The output of Python code, in which PACKAGE is this release's server, and RELEASE_TREE its folder."""
        program = program.replace("PACKAGE", self.package).replace("RELEASE_TREE", repr(str(self.tree)))
        command = [sys.executable, "-P", "-c", program, *arguments]
        env = {**os.environ, "PYTHONPATH": self.python_path}
        return subprocess.run(command, env=env, stdout=subprocess.PIPE, check=True).stdout


def require_commit(commit: str) -> None:
    command = ["git", "cat-file", "-e", commit]
    if not shutil.which("git") or subprocess.run(command, cwd=ROOT, capture_output=True, check=False).returncode:
        pytest.skip("this copy lacks the history of the repository")

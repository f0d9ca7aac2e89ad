"""Released commits as source trees that nodes can be started from. This needs the history of the repository."""

import io
import os
import subprocess
import sys
import tarfile
from pathlib import Path

from tests.harness.support import ROOT, NodeProcess

LATEST = "3c2a413c"
"""The release from which the checkout must be reached node by node."""


class Release:
    def __init__(self, commit: str, folder: Path) -> None:
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=False)
        if archive.returncode:
            raise SystemExit(f"git cannot show {commit}; try git fetch --unshallow: {archive.stderr.decode().strip()}")
        self.tree = folder / commit
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(self.tree, filter="data")
        self.package = "simpul_server" if (self.tree / "service" / "simpul_server").is_dir() else "service"
        root = self.tree if self.package == "service" else self.tree / "service"
        self.python_path = os.pathsep.join((str(root), str(self.tree / "client")))

    def install(self, node: NodeProcess) -> NodeProcess:
        """From its next start on, the node is of this release. It has the packages of this environment."""
        node.env["PYTHONPATH"] = self.python_path
        # Its `simpul` would find the commands that are installed here, which are those of the checkout.
        module = "main" if (self.tree / "service" / "cli" / "main.py").exists() else "program"
        node.command = (sys.executable, "-P", "-c", f"from {self.package}.cli.{module} import node; node()")
        return node

    def run(self, program: str, *arguments: str) -> bytes:
        """The output of Python code. PACKAGE in it stands for the server of this release."""
        command = [sys.executable, "-P", "-c", program.replace("PACKAGE", self.package), *arguments]
        env = {**os.environ, "PYTHONPATH": self.python_path}
        return subprocess.run(command, env=env, stdout=subprocess.PIPE, check=True).stdout

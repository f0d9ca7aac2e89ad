"""Git for Windows converts line ends by default, and scripts with CRLF do not run."""

import subprocess
from pathlib import Path

from tests.harness.nodes.releases import require_commit
from tests.harness.support import ROOT


def test_scripts_keep_their_line_ends_with_autocrlf(tmp_path: Path) -> None:
    require_commit("HEAD")
    scripts = ["tools/get-redis", "docker/compose/back-up", "Makefile", "tools/make/environment.mk"]
    check_out = ["git", "-c", "core.autocrlf=true", "checkout-index", f"--prefix={tmp_path}/"]
    subprocess.run([*check_out, *scripts], cwd=ROOT, check=True)
    assert [name for name in scripts if b"\r" in (tmp_path / name).read_bytes()] == []

"""Set-ups in which the backups and the chart's scripts of earlier releases worked."""

import select
import shutil
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from tests.docs.procedures.conftest import backup, redis_files, terminal, volume, volume_pod
from tests.docs.procedures.terminal import FLAVOUR, Terminal
from tests.harness.nodes.releases import Release
from tests.harness.support import ROOT, NodeProcess

__all__ = ["backup", "redis_files", "terminal", "volume", "volume_pod"]

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]


@pytest.fixture(autouse=True)
def installed_release(release: Release | None, monkeypatch: pytest.MonkeyPatch) -> None:
    if release:
        monkeypatch.setenv("PYTHONPATH", release.python_path)


@pytest.fixture
def scripts(release: Release | None) -> Path:
    return (release.tree if release else ROOT) / "docker/helm"


def test_backup_of_a_working_cluster_does_not_wait_for_a_hung_peer(node: NodeProcess, tmp_path: Path) -> None:
    program = [sys.executable, "-m", "simpul_server.cli.host.pod_backups", "back-up", str(tmp_path), "--keep=2"]
    with socket.create_server(("127.0.0.1", 0)) as hung:
        subprocess.run([*program, f"--node={node.url}", f"--node=http://127.0.0.1:{hung.getsockname()[1]}"], check=True)
        contacted, _, _ = select.select([hung], [], [], 0)
    assert not contacted


def test_copy_of_with_volume_needs_no_other_file(terminal: Terminal, volume: Path, scripts: Path) -> None:
    shutil.copy(scripts / "with-volume", terminal.folder)
    assert "appendonlydir" in terminal.succeed(f"./with-volume $NAME {volume.name} ls").output

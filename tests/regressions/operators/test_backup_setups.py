"""Set-ups in which the backups and the chart's scripts of earlier releases worked."""

import re
import select
import shutil
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from tests.docs.procedures.conftest import backup, redis_files, terminal, volume, volume_pod
from tests.docs.procedures.terminal import FLAVOUR, Terminal, prepare_hosts, stored_keys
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


def test_copies_of_the_two_chart_scripts_need_no_other_file(terminal: Terminal, volume: Path, scripts: Path) -> None:
    shutil.copy(scripts / "with-volume", terminal.folder)
    assert "appendonlydir" in terminal.succeed(f"./with-volume $NAME {volume.name} ls").output
    shutil.copy(scripts / "restore-redis", terminal.folder)
    terminal.succeed("./restore-redis $NAME backup/redis.rdb")
    assert stored_keys(volume) == [b"saved"]


@pytest.mark.parametrize("limit", ["quota", pytest.param("machine", marks=pytest.mark.release)])
def test_chart_restore_works_without_room_for_a_pod_beside_redis(
    terminal: Terminal, volume: Path, scripts: Path, limit: str
) -> None:
    terminal.succeed(f"{scripts}/restore-redis $NAME backup/redis.rdb", FULL=limit)
    assert stored_keys(volume) == [b"saved"]


def test_chart_restore_works_if_only_the_machines_of_redis_still_have_its_image(
    terminal: Terminal, volume: Path, scripts: Path
) -> None:
    terminal.succeed(f"{scripts}/restore-redis $NAME backup/redis.rdb", UNPULLABLE="redis-pods")
    assert stored_keys(volume) == [b"saved"]


def test_chart_restore_keeps_a_node_selector_that_ends_in_image(
    terminal: Terminal, volume: Path, scripts: Path
) -> None:
    selector = "  nodeSelector:\n    eks.amazonaws.com/nodegroup-image: ami-1\n"
    manifest = terminal.site / "pod.yaml"
    manifest.write_text(manifest.read_text().replace("\nspec:\n", f"\nspec:\n{selector}"))
    terminal.succeed(f"{scripts}/restore-redis $NAME backup/redis.rdb")
    created = (terminal.site / "created.yaml").read_text()
    assert created.count(selector) == created.count("kind: Pod")


@pytest.mark.needs_server("redis-8")
def test_hosts_restore_with_a_locale_that_ssh_passes_on_and_the_host_lacks(
    terminal: Terminal, redis_files: Path, release: Release | None
) -> None:
    manual = ((release.tree if release else ROOT) / "docs/operate/backup.md").read_text()
    (prepare,) = re.findall(r"^\(for host in.*?^done\)", manual, re.MULTILINE | re.DOTALL)
    folder, *_ = prepare_hosts(terminal, redis_files)
    terminal.use_server("redis-8")
    terminal.succeed(prepare, LC_ALL="xx_XX.UTF-8")
    assert (folder / "restored").exists()

"""Data for the manual's procedures: a backup with the key `saved`, and the files of a Redis with the key `later`."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.docs.procedures.terminal import FLAVOUR, NAME, Terminal
from tests.harness.support import ROOT, redis_server


@pytest.fixture(scope="session")
def backup(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("backup")
    with redis_server(folder, FLAVOUR, "--dbfilename", "redis.rdb") as server:
        server.kept_client().set("saved", 1)
        server.kept_client().save()
    (folder / "server.log").unlink()
    export = {"cluster_id": "c0ffee", "keys": [{"name": "billing"}, {"name": "shop"}], "tenants": []}
    (folder / "cluster.json").write_text(json.dumps(export, indent=2))
    return folder


@pytest.fixture(scope="session")
def redis_files(tmp_path_factory: pytest.TempPathFactory) -> Path:
    with redis_server(tmp_path_factory.mktemp("redis"), FLAVOUR, "--appendonly", "yes") as server:
        server.kept_client().set("later", 1)
    (server.folder / "redis.conf").write_text("appendonly yes\n")
    return server.folder


@pytest.fixture(scope="session")
def volume_pod() -> str:
    if not shutil.which("helm"):
        pytest.skip("there is no helm: make helm")
    values = "image.repository=simpul,image.tag=1,existingSecret=own,tls.existingSecret=own"
    command = ["helm", "template", "shop", "docker/helm/simpul", "-s", "templates/backup.yaml", "--set", values]
    return yaml.safe_load(subprocess.check_output(command, cwd=ROOT))["data"]["pod"]


@pytest.fixture
def terminal(tmp_path: Path, backup: Path) -> Terminal:
    created = Terminal(tmp_path)
    shutil.copytree(backup, created.folder / "backup")
    return created


@pytest.fixture
def volume(terminal: Terminal, volume_pod: str, redis_files: Path) -> Path:
    """The volume of a small release's Redis."""
    (terminal.site / "pod.yaml").write_text(volume_pod)
    return shutil.copytree(redis_files, terminal.site / f"volumes/data-{NAME}-redis-0")

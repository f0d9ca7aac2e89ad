"""The cluster secret: where it comes from, and which files are not trusted."""

import os
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from types import SimpleNamespace

import pytest

from simpul_server.settings import cluster_secret
from simpul_server.settings.config import Config, ConfigError, load
from tests.harness.forking import forks_with_threads

LOCAL = {"PEERS": "http://127.0.0.1:8001,http://localhost:8002,http://[::1]:8003", "SELF_URL": "http://localhost:8002"}
REMOTE = {"PEERS": "http://n1:8001,http://n2:8001,http://n3:8001", "SELF_URL": "http://n1:8001"}


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Where this user's nodes would find it."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    return cluster_secret.file_of_user()


@forks_with_threads
def test_loopback_nodes_that_start_at_once_share_a_generated_secret(file: Path) -> None:
    with ProcessPoolExecutor(8, mp_context=get_context("fork")) as pool:
        found = set(pool.map(cluster_secret.of, [load(LOCAL)] * 32))
    assert found == {file.read_text().strip()}
    assert len(found.pop()) == 64
    assert file.stat().st_mode & 0o777 == 0o600


def test_remote_nodes_need_a_secret_and_the_error_says_how_to_make_it(file: Path) -> None:
    with pytest.raises(ConfigError, match=r"SIMPUL_CLUSTER_SECRET.*openssl rand -hex 32"):
        cluster_secret.of(load(REMOTE))
    assert not file.exists()
    assert cluster_secret.of(load({**REMOTE, "SIMPUL_CLUSTER_SECRET": "0123456789abcdef"})) == "0123456789abcdef"


def test_nodes_with_a_secret_file_share_what_the_first_one_writes(tmp_path: Path) -> None:
    settings = load({**REMOTE, "SIMPUL_CLUSTER_SECRET_FILE": str(tmp_path / "shared" / "secret")})
    assert cluster_secret.of(settings) == cluster_secret.of(settings) != ""


def test_a_cluster_of_one_node_shares_with_nobody(file: Path) -> None:
    assert cluster_secret.of(load({"SELF_URL": "http://n1:8001"})) == ""
    assert not file.exists()


def _refusal(settings: Config) -> str:
    with pytest.raises(ConfigError) as refused:
        cluster_secret.of(settings)
    return str(refused.value)


def test_secret_file_accessible_to_others_is_refused(file: Path) -> None:
    settings = load(LOCAL)
    cluster_secret.of(settings)
    file.chmod(0o644)
    assert "other users can read the cluster secret" in _refusal(settings)
    file.chmod(0o600)
    file.write_text("too short")
    assert "no valid secret" in _refusal(settings)


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a file away")
def test_secret_file_of_another_user_is_refused(file: Path) -> None:
    settings = load(LOCAL)
    cluster_secret.of(settings)
    os.chown(file, 12345, 12345)
    assert "belongs to another user" in _refusal(settings)


def test_a_user_whose_account_has_no_home_keeps_it_under_the_variable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("XDG_STATE_HOME", raising=False)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr("pwd.getpwuid", lambda _: SimpleNamespace(pw_dir="/nonexistent"))
    assert cluster_secret.file_of_user().is_relative_to(tmp_path)

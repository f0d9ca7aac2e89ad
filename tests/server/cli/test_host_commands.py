"""The decisions of `simpul host`, with a stand-in for systemd. tests/hosts runs the commands on real hosts."""

import os
import signal
import sys
from contextlib import nullcontext
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, downtime, machine, releases, safety
from simpul_server.cli.host.machine import Machine
from simpul_server.settings import config

MACHINE = Machine(config.load({"SELF_URL": "http://127.0.0.1:1"}), has_redis=True)


def install(folder: Path, code_hash: str) -> None:
    """The files of a virtual environment that an upgrade reads."""
    (metadata := folder / "lib/python3.11/site-packages/simpul-1.0.dist-info").mkdir(parents=True)
    (metadata / "RECORD").write_text(f"../../../bin/simpul,{folder.name},1\nsimpul_server/node.py,{code_hash},1\n")
    (folder / "pyvenv.cfg").touch()


def test_repeated_upgrade_keeps_the_former_release(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def upgrade(name: str, code_hash: str) -> tuple[str, set[str]]:
        install(folder / name, code_hash)
        monkeypatch.setattr(sys, "prefix", str(folder / name))
        releases.upgrade(MACHINE, 0, force=True)
        assert releases.CURRENT.resolve().name == name
        return releases.PREVIOUS.resolve().name, {path.name for path in folder.iterdir()} - {"previous", name}

    (folder := tmp_path / "releases").mkdir()
    for name, value in {"CURRENT": tmp_path / "simpul", "RELEASES": folder, "PREVIOUS": folder / "previous"}.items():
        monkeypatch.setattr(releases, name, value)
    monkeypatch.setattr(releases, "run", lambda *_: "1")
    monkeypatch.setattr(releases, "_next_step", lambda _: "")
    monkeypatch.setattr(releases, "upgrade_redis", lambda _: None)
    monkeypatch.setattr(safety, "node_obstacle", lambda _: "")
    monkeypatch.setattr(backups, "schedule", lambda *_, **__: None)
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    install(releases.CURRENT, "old")

    assert upgrade("second", "new") == ("first", {"first"})
    assert upgrade("repeat", "new") == ("first", {"first"})
    assert upgrade("third", "newer") == ("repeat", {"repeat"})
    releases.rollback(MACHINE, 0, force=True)
    assert (releases.CURRENT.resolve().name, releases.PREVIOUS.resolve().name) == ("repeat", "third")


def test_stop_leaves_the_node_running_if_a_voter_fails_while_redis_stops(monkeypatch: pytest.MonkeyPatch) -> None:
    commands: list[tuple[str, ...]] = []
    monkeypatch.setattr(downtime, "run", lambda *command: commands.append(command))
    monkeypatch.setattr(downtime, "_primary", lambda _: ("n2:6379", {"in_sync": ["n3:6379"]}))
    monkeypatch.setattr(downtime, "_leader_obstacle", lambda *_: "")
    monkeypatch.setattr(safety, "permission_to_stop", lambda _: nullcontext(["n2", "n3"]))
    monkeypatch.setattr(safety, "voters_obstacle", lambda _: "the voter n3 is down" if commands else "")
    with pytest.raises(Failure, match=r"n3 is down\. It is not safe"):
        downtime.stop(MACHINE, 0)
    assert commands == [("systemctl", "stop", "simpul-sentinel", "simpul-redis")]


@pytest.mark.parametrize("last_rewrite", ["ok", "err"])
def test_start_outlasts_its_time_limit_only_for_a_healthy_rewrite(
    monkeypatch: pytest.MonkeyPatch, last_rewrite: str
) -> None:
    in_progress = ["1", "1", "0"]

    def redis_info() -> dict[str, str]:
        return {"aof_rewrite_in_progress": in_progress.pop(0), "aof_last_bgrewrite_status": last_rewrite}

    monkeypatch.setattr(machine, "POLL_EVERY_S", 0)
    monkeypatch.setattr(machine.Machine, "is_in_group", True)
    monkeypatch.setattr(downtime, "run", lambda *_: "")
    monkeypatch.setattr(downtime, "redis_info", redis_info)
    monkeypatch.setattr(downtime, "_own_redis_obstacle", lambda _: "its Redis is syncing" if in_progress else "")
    monkeypatch.setattr(safety, "node_obstacle", lambda _: "")
    with nullcontext() if last_rewrite == "ok" else pytest.raises(Failure, match="its Redis is syncing"):
        downtime.start(MACHINE, 0.001)


@pytest.mark.parametrize("force", [False, True])
def test_rollback_to_a_release_that_cannot_read_the_data_is_refused_before_the_node_stops(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, force: bool
) -> None:
    (lua := tmp_path / "lib/python3.11/site-packages/simpul_server/_lua").mkdir(parents=True)
    (lua / "layout.toml").write_text("writes = 6\nreads = [6, 5, 4, 3]\n")
    monkeypatch.setattr(releases, "PREVIOUS", tmp_path)
    monkeypatch.setattr(releases, "_switch", lambda *_, **__: switches.append(layout))
    monkeypatch.setattr(safety, "query", lambda *_: {"layout": layout})
    switches: list[int] = []
    layout = 6
    releases.rollback(MACHINE, 0, force=force)
    layout = 7
    with pytest.raises(Failure, match=r"no way back.* layout 7.* Nothing was changed"):
        releases.rollback(MACHINE, 0, force=force)
    assert switches == [6]


def test_rollback_of_a_group_to_a_release_without_groups_is_refused(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    install(tmp_path, "old")
    monkeypatch.setattr(releases, "PREVIOUS", tmp_path)
    monkeypatch.setattr(releases, "_switch", lambda *_, **__: pytest.fail("the node was stopped"))
    in_group = Machine(config.load({"REDIS_URL": "redis+group://127.0.0.1:1,127.0.0.1:2"}), has_redis=True)
    with pytest.raises(Failure, match="has used a replication group"):
        releases.rollback(in_group, 0, force=True)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_node_env_is_read_whole_with_a_warning_if_systemd_would_misread_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], encoding: str
) -> None:
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.setattr(machine, "NODE_ENV", tmp_path / "node.env")
    machine.NODE_ENV.write_bytes("NODE_ID=n2\r\nHTTP_PORT='8002'\r\n".encode(encoding))
    settings = Machine.load().settings
    assert (settings.node_id, settings.http_port) == ("n2", 8002)
    assert ("systemd" in capsys.readouterr().err) == (encoding != "utf-8")
    machine.NODE_ENV.write_bytes("# geändert\nNODE_ID=n3\n".encode("cp1252"))
    assert Machine.load().name == "n3"

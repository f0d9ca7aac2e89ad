"""The decisions of `simpul host`, with a stand-in for systemd. tests/hosts runs the commands on real hosts."""

import os
import signal
import sys
from contextlib import nullcontext
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, downtime, group_roles, machine, releases, safety
from simpul_server.cli.host.machine import Machine
from simpul_server.settings import config

MACHINE = Machine(config.load({"SELF_URL": "http://127.0.0.1:1"}), has_redis=False)


def with_own_redis(url: str) -> Machine:
    settings = {"SELF_URL": "http://127.0.0.1:1", "REDIS_URL": url}
    return Machine(config.load(settings), has_redis=True)


IN_GROUP = with_own_redis("redis+group://127.0.0.1:1,127.0.0.1:2")


def install(folder: Path, code_hash: str, version: str = "1.0") -> None:
    """The files of a virtual environment that an upgrade reads."""
    (metadata := folder / f"lib/python3.11/site-packages/simpul-{version}.dist-info").mkdir(parents=True)
    (metadata / "RECORD").write_text(f"../../../bin/simpul,{folder.name},1\nsimpul_server/node.py,{code_hash},1\n")
    (folder / "pyvenv.cfg").touch()


@pytest.fixture
def commands(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, ...]]:
    """Moves the releases to a folder of the test, in which `new` runs the command. The list gets the programs run."""
    ran: list[tuple[str, ...]] = []
    (folder := tmp_path / "releases").mkdir()
    for name, value in {"CURRENT": tmp_path / "simpul", "RELEASES": folder, "PREVIOUS": folder / "previous"}.items():
        monkeypatch.setattr(releases, name, value)
    monkeypatch.setattr(sys, "prefix", str(folder / "new"))
    monkeypatch.setattr(releases, "run", lambda *command: ran.append(command) or "1")
    monkeypatch.setattr(releases, "_next_step", lambda _: "")
    monkeypatch.setattr(safety, "node_obstacle", lambda _: "")
    monkeypatch.setattr(safety, "require_accepted_risks", lambda _: None)
    monkeypatch.setattr(safety, "is_running", lambda _: False)
    monkeypatch.setattr(safety, "query", refuse_connection)
    monkeypatch.setattr(backups, "schedule", lambda *_, **__: None)
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    return ran


def refuse_connection(url: str, path: str) -> None:
    raise Failure(f"{url}{path} does not respond")


@pytest.mark.usefixtures("commands")
def test_repeated_upgrade_keeps_the_former_release(monkeypatch: pytest.MonkeyPatch) -> None:
    def upgrade(name: str, code_hash: str) -> tuple[str, set[str]]:
        install(folder / name, code_hash)
        monkeypatch.setattr(sys, "prefix", str(folder / name))
        releases.upgrade(MACHINE, 0, force=True)
        assert releases.CURRENT.resolve().name == name
        return releases.PREVIOUS.resolve().name, {path.name for path in folder.iterdir()} - {"previous", name}

    folder = releases.RELEASES
    install(releases.CURRENT, "old")
    install(folder / "abandoned", "new")
    (folder / "next").symlink_to(folder / "abandoned")

    assert upgrade("second", "new") == ("first", {"first"})
    assert upgrade("repeat", "new") == ("first", {"first"})
    assert upgrade("third", "newer") == ("repeat", {"repeat"})
    releases.rollback(MACHINE, 0, force=True)
    assert (releases.CURRENT.resolve().name, releases.PREVIOUS.resolve().name) == ("repeat", "third")


@pytest.mark.parametrize(
    ("host", "version", "advice"),
    [
        (with_own_redis("redis+sentinel://127.0.0.1,127.0.0.2,127.0.0.3/simpul"), "0.18.0", "simpul host convert"),
        (MACHINE, "0.17.0", "#stop-and-upgrade-three-hosts"),
        (MACHINE, "0.9.0", "#stop-and-upgrade-three-hosts"),
    ],
)
def test_upgrade_of_one_node_is_refused_with_sentinel_and_from_an_older_release_even_with_force(
    commands: list[tuple[str, ...]], host: Machine, version: str, advice: str
) -> None:
    install(releases.CURRENT, "old", version)
    with pytest.raises(Failure, match=f"{advice}.* Nothing was changed"):
        releases.upgrade(host, 0, force=True)
    assert (commands, releases.CURRENT.is_symlink()) == ([], False)


@pytest.mark.parametrize("was_interrupted", [False, True])
def test_switch_of_a_stopped_node_does_not_start_it_and_can_be_repeated(
    commands: list[tuple[str, ...]], was_interrupted: bool
) -> None:
    install(releases.RELEASES / "first" if was_interrupted else releases.CURRENT, "old", "0.16.0")
    install(releases.RELEASES / "new", "new")
    for _ in range(2):
        releases.switch(MACHINE)
        assert (releases.CURRENT.resolve().name, releases.PREVIOUS.resolve().name) == ("new", "first")
    with pytest.raises(Failure, match=r"no way back to Simpul 0\.16\.0"):
        releases.rollback(MACHINE, 0, force=True)
    assert commands == []


def test_stop_leaves_the_node_running_if_a_voter_fails_while_redis_stops(monkeypatch: pytest.MonkeyPatch) -> None:
    commands: list[tuple[str, ...]] = []
    monkeypatch.setattr(downtime, "run", lambda *command: commands.append(command))
    monkeypatch.setattr(downtime, "_primary", lambda _: ("n2:6379", {"in_sync": ["n3:6379"]}))
    monkeypatch.setattr(group_roles, "replicas_obstacle", lambda *_: "")
    monkeypatch.setattr(downtime, "_leader_obstacle", lambda *_: "")
    monkeypatch.setattr(safety, "permission_to_stop", lambda _: nullcontext(["n2", "n3"]))
    monkeypatch.setattr(safety, "voters_obstacle", lambda _: "the voter n3 is down" if commands else "")
    with pytest.raises(Failure, match=r"n3 is down\. It is not safe"):
        downtime.stop(IN_GROUP, 0)
    assert commands == [("systemctl", "stop", "simpul-redis")]


@pytest.mark.parametrize("last_rewrite", ["ok", "err"])
def test_start_outlasts_its_time_limit_only_for_a_healthy_rewrite(
    monkeypatch: pytest.MonkeyPatch, last_rewrite: str
) -> None:
    in_progress = ["1", "1", "0"]

    def redis_info() -> dict[str, str]:
        return {"aof_rewrite_in_progress": in_progress.pop(0), "aof_last_bgrewrite_status": last_rewrite}

    monkeypatch.setattr(machine, "POLL_EVERY_S", 0)
    monkeypatch.setattr(downtime, "run", lambda *_: "")
    monkeypatch.setattr(downtime, "redis_info", redis_info)
    monkeypatch.setattr(downtime, "_own_redis_obstacle", lambda _: "its Redis is syncing" if in_progress else "")
    monkeypatch.setattr(safety, "node_obstacle", lambda _: "")
    with nullcontext() if last_rewrite == "ok" else pytest.raises(Failure, match="its Redis is syncing"):
        downtime.start(IN_GROUP, 0.001)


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


def test_node_env_is_never_skipped_in_silence(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (node_env := tmp_path / "node.env").write_bytes(b"# a comment\nexport NODE_ID=n3\n")
    assert machine.settings_in(node_env) == {}
    assert "line 2 of" in capsys.readouterr().err
    node_env.write_bytes(b"# a comment\rNODE_ID=n4\r")
    assert machine.settings_in(node_env) == {"NODE_ID": "n4"}
    node_env.write_bytes("# geändert\nNODE_ID=n3\n".encode("cp1252"))
    with pytest.raises(Failure, match="line 1 is not UTF-8"):
        machine.settings_in(node_env)

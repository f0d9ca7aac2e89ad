"""`simpul host convert` on the folders of earlier releases' `simpul init`. tests/hosts converts real hosts."""

import os
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from simpul.cli.main import cli

from simpul_server.cli.common import Failure
from simpul_server.cli.host import machine, releases
from simpul_server.cli.host.local_redis import LocalRedis
from simpul_server.cli.host.machine import settings_in
from simpul_server.cli.host.redis_unit import START_LINES
from simpul_server.migrations.hosts import conversion, start_command
from tests.harness.nodes.releases import COMMITS, Release, require_commit

pytestmark = pytest.mark.slow

HOSTS = ("127.0.0.1", "127.0.0.2", "127.0.0.3")


def simpul(*arguments: str | Path) -> Result:
    return CliRunner().invoke(cli, list(map(str, arguments)), catch_exceptions=False)


def contents(folder: Path) -> dict[str, bytes]:
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.glob("*/*")}


def init_of(version: str, folder: Path, *options: str) -> Path:
    require_commit(COMMITS[version])
    program = "from PACKAGE.cli.init import init; init()"
    Release(COMMITS[version], folder).run(program, *HOSTS, *options, "--out", str(folder / "cluster"))
    return folder / "cluster"


@pytest.fixture(scope="module")
def original_with_sentinel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return init_of("0.18.0", tmp_path_factory.mktemp("release"))


@pytest.fixture
def out(original_with_sentinel: Path, tmp_path: Path) -> Path:
    return shutil.copytree(original_with_sentinel, tmp_path / "cluster")


@pytest.mark.parametrize(("version", "options"), [("0.5.0", ()), ("0.18.0", ()), ("0.18.0", ("--failover", "simpul"))])
def test_converted_folder_installs_the_hosts_of_today(tmp_path: Path, version: str, options: tuple[str, ...]) -> None:
    old, new = init_of(version, tmp_path, *options), tmp_path / "new"
    simpul("init", *HOSTS, "--out", new)
    password = LocalRedis(old / "n2/redis.conf").setting("requirepass")
    assert simpul("host", "convert", "folder", "--out", old).exit_code == 0
    converted, expected = contents(old), contents(new)
    assert converted.keys() == expected.keys()
    for name in ("n1/install.sh", "n3/install.sh", "n2/simpul-redis.service"):
        assert converted[name] == expected[name]
    for name in ("appendfsync", "repl-backlog-size", "client-output-buffer-limit", "stop-writes-on-bgsave-error"):
        assert LocalRedis(old / "n2/redis.conf").values(name) == LocalRedis(new / "n2/redis.conf").values(name)
    assert settings_in(old / "n2/node.env")["REDIS_URL"].startswith(f"rediss+group://:{password}@127.0.0.1:6379,")
    assert {path.stat().st_mode & 0o077 for path in old.glob("*/node.env")} == {0}
    assert simpul("host", "convert", "folder", "--out", old).exit_code == 0
    assert contents(old) == converted


def test_folder_that_accepts_the_risk_of_a_crash_keeps_everysec(out: Path) -> None:
    node_env = out / "n1/node.env"
    node_env.write_bytes(f"{node_env.read_text()}SIMPUL_ACCEPT_RISKS=crash\n".replace("\n", "\r\n").encode("utf-16"))
    assert simpul("host", "convert", "folder", "--out", out).exit_code == 0
    assert LocalRedis(out / "n1/redis.conf").values("appendfsync") == []
    assert b"\nREDIS_URL='rediss+group://" in node_env.read_bytes()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("ca.pem'", "ca.pem&db=2'"),
        ("sentinel://:", "sentinel://user:"),
        ("sentinel_password=", "sentinel_password_file=/"),
        ("REDIS_URL=", "# REDIS_URL="),
        ("SELF_URL=https://127.0.0.3", "SELF_URL=https://127.0.0.30"),
    ],
)
def test_customized_settings_of_one_host_leave_the_whole_folder_unchanged(out: Path, old: str, new: str) -> None:
    node_env = out / "n3/node.env"
    node_env.write_text(node_env.read_text().replace(old, new))
    before = contents(out)
    result = simpul("host", "convert", "folder", "--out", out)
    assert (result.exit_code, contents(out)) == (1, before)
    assert "Nothing was changed" in result.output


@pytest.mark.parametrize("step", ["prepare", "switch"])
@pytest.mark.parametrize("line", ["SIMPUL_DURABILITY=primary", "SIMPUL_DURABILITY='Primary'"])
def test_host_is_not_converted_if_its_node_would_refuse_to_start_in_a_group(
    out: Path, monkeypatch: pytest.MonkeyPatch, step: str, line: str
) -> None:
    folder = out / "n1"
    node_env = folder / "node.env"
    node_env.write_text(f"{node_env.read_text()}{line}\n")
    monkeypatch.setattr(os, "environ", dict(os.environ))
    monkeypatch.setattr(machine, "NODE_ENV", node_env)
    monkeypatch.setattr(machine, "REDIS_CLI", folder / "simpul-redis-cli")
    monkeypatch.setattr(conversion, "NODE_ENV", node_env)
    monkeypatch.setattr(releases, "own_release", lambda: folder)
    monkeypatch.setattr(conversion, "_make_redis_safe", lambda *_: pytest.fail("the step went on"))
    result = simpul("host", "convert", step)
    assert result.exit_code == 1
    assert "SIMPUL_DURABILITY=primary" in result.output
    assert "Nothing was changed" in result.output


def test_unit_of_0_9_0_is_converted_with_its_other_lines_and_a_start_command_of_the_operator_stays() -> None:
    unit = "[Service]\nExecStart=/usr/bin/redis-server /var/lib/simpul-redis/redis.conf\nNice=-5\n"
    assert start_command.with_start_lines(unit).splitlines() == ["[Service]", *START_LINES, "Nice=-5"]
    own = unit.replace("redis-server", "valkey-server")
    assert start_command.with_start_lines(own) == own


def test_start_command_of_the_operator_must_be_put_back_for_the_move(monkeypatch: pytest.MonkeyPatch) -> None:
    """Today's lines would be wrong advice: their script is not installed yet, and their option comes too early."""
    shown = "{ path=/usr/bin/redis-server ; argv[]=/usr/bin/redis-server /var/lib/simpul-redis/redis.conf --hz 5 ; }"
    monkeypatch.setattr(start_command, "unit_property", lambda *_: shown)
    with pytest.raises(Failure, match="Put back the one that `simpul init` wrote"):
        start_command.require_replaceable()

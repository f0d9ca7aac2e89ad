"""`simpul host convert` on a folder of `simpul init`. tests/hosts converts real hosts."""

import os
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from simpul.cli.main import cli

from simpul_server.cli.host import conversion, machine
from simpul_server.cli.host.redis_setup import LOG_AS_REDIS, RedisSetup
from simpul_server.cli.host.redis_unit import with_start_lines
from simpul_server.store.topology.group_view import START_OPTION

HOSTS = ("127.0.0.1", "127.0.0.2", "127.0.0.3")


def simpul(*arguments: str | Path) -> Result:
    return CliRunner().invoke(cli, list(map(str, arguments)), catch_exceptions=False)


def contents(folder: Path) -> dict[str, bytes]:
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.glob("*/*")}


def test_converted_folder_installs_a_group_and_converts_back_unchanged(tmp_path: Path) -> None:
    simpul("init", *HOSTS, "--out", out := tmp_path / "converted")
    simpul("init", *HOSTS, "--failover", "simpul", "--out", tmp_path / "group")
    original, group = contents(out), contents(tmp_path / "group")
    for _ in range(2):
        assert simpul("host", "convert", "folder", "--failover", "simpul", "--out", out).exit_code == 0
    converted = contents(out)
    assert converted.keys() == group.keys()
    for name in ("n1/install.sh", "n3/install.sh", "n2/simpul-redis.service"):
        assert converted[name] == group[name]
    assert b"REDIS_URL='rediss+group://" in converted["n2/node.env"]
    assert {path.stat().st_mode & 0o077 for path in out.glob("*/node.env")} == {0}
    simpul("host", "convert", "folder", "--failover", "sentinel", "--out", out)
    assert contents(out) == original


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
def test_customized_settings_of_one_host_leave_the_whole_folder_unchanged(tmp_path: Path, old: str, new: str) -> None:
    simpul("init", *HOSTS, "--out", out := tmp_path / "cluster")
    node_env = out / "n3/node.env"
    node_env.write_text(node_env.read_text().replace(old, new))
    before = contents(out)
    result = simpul("host", "convert", "folder", "--failover", "simpul", "--out", out)
    assert (result.exit_code, contents(out)) == (1, before)
    assert "Nothing was changed" in result.output


@pytest.mark.parametrize("step", ["prepare", "switch"])
@pytest.mark.parametrize("line", ["SIMPUL_DURABILITY=primary", "SIMPUL_DURABILITY='Primary'"])
def test_host_is_not_converted_if_its_node_would_refuse_to_start_in_a_group(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, step: str, line: str
) -> None:
    simpul("init", *HOSTS, "--out", out := tmp_path / "cluster")
    folder = out / "n1"
    node_env = folder / "node.env"
    node_env.write_text(f"{node_env.read_text()}{line}\n")
    monkeypatch.setattr(os, "environ", dict(os.environ))
    monkeypatch.setattr(machine, "NODE_ENV", node_env)
    monkeypatch.setattr(machine, "REDIS_CLI", folder / "simpul-redis-cli")
    monkeypatch.setattr(conversion, "NODE_ENV", node_env)
    monkeypatch.setattr(conversion.restore, "REDIS_FOLDER", folder)
    monkeypatch.setattr(conversion, "unit_property", lambda *_: pytest.fail("the step went on"))
    result = simpul("host", "convert", step, "--failover", "simpul")
    assert result.exit_code == 1
    assert "SIMPUL_DURABILITY=primary" in result.output
    assert "Nothing was changed" in result.output


def test_unit_of_0_9_0_is_converted_with_its_other_lines_and_a_start_command_of_the_operator_stays() -> None:
    group = RedisSetup.on_hosts(HOSTS, "", is_group=True)
    unit = "[Service]\nExecStart=/usr/bin/redis-server /var/lib/simpul-redis/redis.conf\nNice=-5\n"
    assert with_start_lines(unit, group, HOSTS[0]).endswith(f"redis.conf {START_OPTION}\n{LOG_AS_REDIS}\nNice=-5\n")
    own = unit.replace("redis-server", "valkey-server")
    assert with_start_lines(own, group, HOSTS[0]) == own

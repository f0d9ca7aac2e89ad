"""The upgrade of a host's Redis files respects the operator's changes. tests/hosts runs it with systemd."""

from dataclasses import replace
from pathlib import Path

import pytest

from simpul_server.cli.host import redis_upgrade
from simpul_server.cli.host.machine import Machine
from simpul_server.cli.host.redis_setup import START_SCRIPT, RedisSetup
from simpul_server.settings import config
from simpul_server.store.topology.group_view import START_OPTION

URL = "redis+sentinel://127.0.0.1,127.0.0.2,127.0.0.3/simpul"
GROUP_URL = "redis+group://127.0.0.1,127.0.0.2,127.0.0.3"
OLD_UNIT = "[Service]\nExecStart=/usr/bin/redis-server /var/lib/simpul-redis/redis.conf\nNice=-5\n"


@pytest.fixture(autouse=True)
def host_with_stopped_redis(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    unit, on_hosts = tmp_path / "simpul-redis.service", RedisSetup.on_hosts
    monkeypatch.setattr(redis_upgrade, "UNIT", unit)
    monkeypatch.setattr(redis_upgrade, "_CONF", tmp_path / "redis.conf")
    monkeypatch.setattr(redis_upgrade, "run", lambda *_: "")
    monkeypatch.setattr(redis_upgrade, "tolerate_failed_snapshots", lambda: None)
    monkeypatch.setattr(redis_upgrade, "_property", lambda name: "0" if name == "MainPID" else unit.read_text())
    monkeypatch.setattr(
        RedisSetup, "on_hosts", lambda hosts, password: replace(on_hosts(hosts, password), shared_folder=tmp_path)
    )


def upgraded(unit: str, conf: str, url: str = URL) -> tuple[str, str]:
    redis_upgrade.UNIT.write_text(unit)
    redis_upgrade._CONF.write_text(conf)
    redis_upgrade.upgrade_redis(Machine(config.load({"REDIS_URL": url}), has_redis=True))
    return redis_upgrade.UNIT.read_text(), redis_upgrade._CONF.read_text()


def test_upgrade_keeps_other_lines_and_can_be_repeated(tmp_path: Path) -> None:
    unit, conf = upgraded(OLD_UNIT, "maxmemory 1gb")
    assert "start --peer=127.0.0.2:6379 --peer=127.0.0.3:6379 --sentinel=127.0.0.1:26379 " in unit
    assert unit.endswith("\nNice=-5\n")
    assert conf == "maxmemory 1gb\nrepl-diskless-sync-delay 0\n"
    assert (tmp_path / START_SCRIPT.name).read_bytes() == START_SCRIPT.read_bytes()
    assert upgraded(unit, conf) == (unit, conf)


def test_upgrade_keeps_a_sync_delay_that_the_operator_has_set() -> None:
    assert upgraded(OLD_UNIT, "repl-diskless-sync-delay 2\n")[1] == "repl-diskless-sync-delay 2\n"


@pytest.mark.parametrize(
    ("unit", "url", "warning"),
    [
        (OLD_UNIT.replace("redis-server", "valkey-server"), URL, "a start command of your own"),
        (OLD_UNIT, "redis://127.0.0.9", "does not list the sentinels of all hosts"),
        (OLD_UNIT, GROUP_URL, f"lacks `{START_OPTION}`"),
    ],
)
def test_upgrade_of_a_customized_host_warns_and_changes_neither_unit_nor_settings(
    capsys: pytest.CaptureFixture[str], unit: str, url: str, warning: str
) -> None:
    assert upgraded(unit, "", url) == (unit, "")
    assert warning in capsys.readouterr().err


@pytest.mark.parametrize("url", [URL, GROUP_URL], ids=["prepared for a group", "in a group"])
def test_upgrade_leaves_the_start_command_of_a_group_alone(capsys: pytest.CaptureFixture[str], url: str) -> None:
    unit = OLD_UNIT.replace("redis.conf", f"redis.conf {START_OPTION}")
    assert upgraded(unit, "", url) == (unit, "")
    assert capsys.readouterr().err == ""

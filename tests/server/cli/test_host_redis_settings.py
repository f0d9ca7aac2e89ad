"""The settings that an upgrade gives the Redis of a host. tests/hosts changes running servers."""

from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.migrations.hosts.redis_settings import update_file

TODAY = """\
appendonly yes
appendfsync always
stop-writes-on-bgsave-error no
repl-diskless-sync-delay 0
latency-monitor-threshold 50
maxmemory 2gb
repl-backlog-size 64mb
client-output-buffer-limit replica 682mb 0 0
"""
LIMIT = "client-output-buffer-limit"


@pytest.mark.parametrize(
    ("lines", "added"),
    [
        pytest.param("", "", id="today's settings"),
        pytest.param("appendfsync no", "appendfsync always", id="no fsync"),
        pytest.param('APPENDFSYNC "Everysec"', "appendfsync always", id="capitals and quotes"),
        pytest.param("stop-writes-on-bgsave-error yes", "stop-writes-on-bgsave-error no", id="failed snapshots"),
        pytest.param("appendonly no\nstop-writes-on-bgsave-error yes", "", id="snapshots are the only copy"),
        pytest.param("repl-diskless-sync-delay 5", "repl-diskless-sync-delay 0", id="the default delay"),
        pytest.param("repl-diskless-sync-delay 2", "", id="a chosen delay"),
        pytest.param("latency-monitor-threshold 0", "latency-monitor-threshold 50", id="no latency monitor"),
        pytest.param("latency-monitor-threshold 500", "latency-monitor-threshold 50", id="a coarse latency monitor"),
        pytest.param("latency-monitor-threshold 10", "", id="a finer latency monitor"),
        pytest.param("repl-backlog-size 1mb", "repl-backlog-size 64mb", id="a small backlog"),
        pytest.param("repl-backlog-size 1gb", "", id="a larger backlog"),
        pytest.param(
            f"{LIMIT} normal 0 0 0\n{LIMIT} slave 268435456 67108864 60\n{LIMIT} pubsub 32mb 8mb 60",
            f"{LIMIT} replica 682mb 0 0",
            id="the defaults that CONFIG REWRITE writes",
        ),
        pytest.param(f"{LIMIT} replica 1gb 64mb 60", f"{LIMIT} replica {1 << 30} 0 0", id="a small soft limit"),
        pytest.param(f"{LIMIT} replica 0 0 0", "", id="no limit"),
        pytest.param("maxmemory 6gb", f"{LIMIT} replica 2048mb 0 0", id="a raised memory limit"),
    ],
)
def test_redis_conf_gets_only_the_missing_settings_and_gets_them_once(tmp_path: Path, lines: str, added: str) -> None:
    (conf := tmp_path / "redis.conf").write_text(TODAY + lines)
    for _ in range(2):
        update_file(conf, accepted_risks=())
        assert conf.read_text().split() == f"{TODAY}{lines}\n{added}".split()


@pytest.mark.parametrize("line", ["maxmemory lots", f"{LIMIT} replica 1gb", 'appendfsync "always'])
def test_malformed_redis_conf_is_named_and_left_unchanged(tmp_path: Path, line: str) -> None:
    (conf := tmp_path / "redis.conf").write_text(TODAY + line)
    with pytest.raises(Failure, match=r"redis\.conf cannot be updated"):
        update_file(conf, accepted_risks=())
    assert conf.read_text() == TODAY + line

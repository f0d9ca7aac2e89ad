"""A Redis server of the chart and a restore exclude each other, with the real start script and a real Redis."""

import errno
import fcntl
import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.cli.host import pod_backups, volume_lock
from tests.harness.support import free_port, require

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-7")]

SERVER = """
import logging, sys
from pathlib import Path
from simpul_server.cli.host import redis_pod
from simpul_server.cli.host.redis_setup import START_SCRIPT, Instance, RedisSetup
logging.basicConfig(level=logging.INFO)
program, folder, port, *sentinel_ports = sys.argv[1:]
server = Instance("127.0.0.1", int(port), Path(folder))
sentinels = [Instance("127.0.0.1", int(number), Path(folder)) for number in sentinel_ports]
setup = RedisSetup(
    [server], sentinels, "secret", redis_program=program, python_program=sys.executable, script=START_SCRIPT
)
without_tls = {"port": port, "tls-port": "0", "tls-replication": "no"}
redis_pod.run_server(redis_pod.Pod(setup, server.host, without_tls, server.host))
"""


def assert_restore_is_refused(volume: Path) -> None:
    with pytest.raises(Failure, match="a Redis server or another restore is using the volume"):
        pod_backups.restore([str(volume)], standalone_mode=False)
    assert not list(volume.glob("before-restore-*"))


@pytest.mark.parametrize("sentinels", [0, 1], ids=["small", "with the start script"])
def test_server_waits_for_a_restore_and_then_keeps_restores_out(tmp_path: Path, sentinels: int) -> None:
    (tmp_path / "redis.conf").write_text(f"replicaof 127.0.0.1 {free_port()}\n")
    ports = [str(free_port()) for _ in range(1 + sentinels)]
    command = [sys.executable, "-c", SERVER, require("redis-7"), str(tmp_path), *ports]
    with ExitStack() as stack:
        with volume_lock.locked_for_restore(tmp_path):
            server = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
            stack.enter_context(server)
            stack.callback(server.kill)
            assert "Waiting for the restore" in server.stdout.readline()
            assert_restore_is_refused(tmp_path)
        assert any("Ready to accept connections" in line for line in server.stdout)
        assert_restore_is_refused(tmp_path)


def test_volume_without_flock_only_warns(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def unsupported(*_: int) -> None:
        raise OSError(errno.ENOLCK, os.strerror(errno.ENOLCK))

    monkeypatch.setattr(fcntl, "flock", unsupported)
    volume_lock.lock_for_server(tmp_path)
    with volume_lock.locked_for_restore(tmp_path):
        assert caplog.text.count("cannot be locked (No locks available)") == 2

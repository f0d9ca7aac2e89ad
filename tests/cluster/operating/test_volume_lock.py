"""A Redis server of the chart and a restore exclude each other, with the real start script and a real Redis."""

import errno
import fcntl
import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from simpul_server.cli.host import volume_lock
from tests.harness.support import free_port, require

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-7")]

SERVER = """
import logging, sys
from pathlib import Path
from simpul_server.cli.host import redis_pod
from simpul_server.cli.host.redis_setup import Instance, RedisSetup
logging.basicConfig(level=logging.INFO)
program, folder, port = sys.argv[1:]
server = Instance("127.0.0.1", int(port), Path(folder))
setup = RedisSetup(servers=[server], password="secret", redis_program=program)
without_tls = {"port": port, "tls-port": "0", "tls-replication": "no"}
redis_pod.run_server(redis_pod.Pod(setup, server.host, without_tls, server.host))
"""


def test_server_waits_for_a_restore_and_then_keeps_restores_out(tmp_path: Path) -> None:
    command = [sys.executable, "-c", SERVER, require("redis-7"), str(tmp_path), str(free_port())]
    with (tmp_path / "volume.lock").open("w") as restore, ExitStack() as stack:
        fcntl.flock(restore, fcntl.LOCK_EX)
        server = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        stack.enter_context(server)
        stack.callback(server.kill)
        assert "Waiting for the restore" in server.stdout.readline()
        fcntl.flock(restore, fcntl.LOCK_UN)
        assert any("Ready to accept connections" in line for line in server.stdout)
        with pytest.raises(BlockingIOError):
            fcntl.flock(restore, fcntl.LOCK_EX | fcntl.LOCK_NB)


def test_volume_without_flock_only_warns(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def unsupported(*_: int) -> None:
        raise OSError(errno.ENOLCK, os.strerror(errno.ENOLCK))

    monkeypatch.setattr(fcntl, "flock", unsupported)
    volume_lock.lock_for_server(tmp_path)
    assert "cannot be locked (No locks available)" in caplog.text

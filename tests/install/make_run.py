"""`make run` in the environment of this Python. Only `make test-first-commands` collects it."""

import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest

from tests.harness.support import ROOT, START_MOST_S, call, free_port, free_ports, wait_until

pytestmark = pytest.mark.slow


def status_of(url: str) -> int | None:
    """The status of /readyz, or None if nothing listens."""
    try:
        return call(f"{url}/readyz").status
    except OSError:
        return None


def test_make_run_serves_a_lock_on_three_nodes_until_ctrl_c(tmp_path: Path) -> None:
    ports = free_ports(3)
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    options = f"--port {ports[0]} --redis-port {free_port()} --metrics-port 0 --data '{tmp_path}/data'"
    command = ["make", "run", f"VENV={os.path.relpath(sys.prefix, ROOT)}", f"ARGS={options}"]
    env = {"PATH": os.environ["PATH"], "XDG_STATE_HOME": str(tmp_path)}
    with subprocess.Popen(command, cwd=ROOT, env=env, start_new_session=True) as make:

        def is_ready() -> bool:
            assert make.poll() is None, "make run has ended"
            return all(status_of(url) == 200 for url in urls)

        try:
            wait_until(is_ready, "three ready nodes", START_MOST_S)
            for url, owner, status in zip(urls, ("alice", "bob", "carol"), (200, 409, 409), strict=True):
                request = {"resource": "invoice", "owner": owner, "timeout": 0, "ttl_ms": 300_000}
                assert call(f"{url}/lock/acquire", "POST", request).status == status
        finally:
            with suppress(ProcessLookupError):
                os.killpg(make.pid, signal.SIGINT)
    wait_until(lambda: all(status_of(url) is None for url in urls), "the nodes to end")

"""The README's `make load` runs locust against three nodes, and no request fails."""

import os
import re
import shlex
import signal
import subprocess
import sys
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.docs.pages import page
from tests.harness.support import DEADLINE_S, ROOT, cluster, redis_server, wait_until

LAST_CALLS = ("/lock/release", "/queue/ack", "/cache/get")


@pytest.mark.slow
@pytest.mark.skipif(find_spec("locust") is None, reason="locust is not installed; make test-slow installs it")
def test_make_load_uses_locks_queues_and_caches_without_a_failure(tmp_path: Path) -> None:
    (example,) = (block.text for block in page("README.md").blocks if block.text.startswith("make load"))
    *make, arguments = shlex.split(example, comments=True)
    # With this environment as it is: make must not install into it while other tests run.
    make += [f"VENV={sys.prefix}", f"--assume-old={sys.prefix}/.load"]
    log = tmp_path / "locust.log"
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url) as nodes, log.open("w") as output:
        command = [*make, f"{arguments} --host {','.join(node.url for node in nodes)}"]
        with subprocess.Popen(
            command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
        ) as load:
            try:
                wait_until(lambda: all(path in log.read_text() for path in LAST_CALLS), f"statistics in {log}")
                os.killpg(load.pid, signal.SIGINT)
                load.wait(DEADLINE_S)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(load.pid, signal.SIGKILL)
    printed = log.read_text()
    assert re.findall(r"Aggregated +\d+ +(\d+)\(", printed)[-1] == "0", printed
    assert "Shutting down (exit code 0)" in printed, printed

"""A shell script works off a topic of `simpul up`, through a failure and a Ctrl-C in a real terminal."""

import os
import pty
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.client.cli.processes import PROGRAM, run, running
from tests.client.cli.queue_work.shell_worker import UNTIL_FINISH, read_until
from tests.harness.nodes.up_process import Up
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.release

SCRIPT = f"""#!/bin/sh
read -r name
if [ "$name $SIMPUL_MESSAGE_ATTEMPT" = "flaky 1" ]; then
    echo "the server is busy" >&2
    exit 1
fi
if [ "$name" = slow ]; then
    echo "slow has begun"
    {UNTIL_FINISH}
fi
echo "$name, attempt $SIMPUL_MESSAGE_ATTEMPT" >> done.log
"""


@pytest.fixture
def _cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    up = Up(tmp_path / ".simpul", nodes=1).ready()
    monkeypatch.setenv("SIMPUL_URL", up.urls[0])
    yield
    up.end()


@pytest.mark.usefixtures("_cluster")
def test_script_handles_each_message_once_through_a_failure_and_ctrl_c() -> None:
    Path("handle").write_text(SCRIPT)
    Path("handle").chmod(0o755)
    # With one key, each message waits for the one before, also during a retry.
    assert run("queue", "publish", "files", "--key=all", "first", "flaky", "slow", "last").returncode == 0
    terminal, device = pty.openpty()
    # A session leader gets the first terminal that it opens.
    on_terminal = "setsid", "sh", "-c", f'exec "$0" "$@" < {os.ttyname(device)}', PROGRAM
    with (
        open(terminal, "wb", buffering=0) as keyboard,
        open(device),
        running("queue", "work", "files", "--", "./handle", program=on_terminal) as worker,
    ):
        read_until(worker.stderr, "failed on attempt 1: ./handle ended with exit code 1: the server is busy")
        read_until(worker.stdout, "slow has begun")
        keyboard.write(b"\x03")
        read_until(worker.stderr, "finishing the running jobs")
        Path("finish").touch()
        assert worker.wait(DEADLINE_S) == 0
    assert Path("done.log").read_text() == "first, attempt 1\nflaky, attempt 2\nslow, attempt 1\n"

    with running("queue", "work", "files", "--burst", "--", "./handle") as worker:
        assert worker.wait(DEADLINE_S) == 0
    assert Path("done.log").read_text().splitlines()[3:] == ["last, attempt 1"]
    assert run("queue", "consume", "files").returncode == 1

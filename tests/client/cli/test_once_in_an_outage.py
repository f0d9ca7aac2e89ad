"""`simpul lock --once` when no node responds at the end of its command."""

import asyncio
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.client.cli.processes import pids, run, running
from tests.harness.clients.client_clock import ClientClock
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

pytestmark = pytest.mark.slow

Name = Callable[[], str]


class Outage(Proxy):
    """Resets all connections from the first request that records a period, until `is_over` is set."""

    is_over = False
    attempts = 0

    async def edit_request(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        self.attempts += b"/cache/invalidate" in chunk
        if self.attempts and not self.is_over:
            raise ConnectionResetError
        return chunk

    def wait_for_retry(self, process: subprocess.Popen[str]) -> None:
        """Waits for two attempts, because one may be in flight."""
        goal = self.attempts + 2
        wait_until(lambda: self.attempts >= goal or process.poll() is not None, "further attempts")


@pytest.fixture
def outage(nodes: list[NodeProcess], monkeypatch: pytest.MonkeyPatch) -> Iterator[Outage]:
    monkeypatch.setenv("SIMPUL_URL", nodes[0].url)
    thread = ProxyThread()
    yield Outage(thread, nodes[0].port)
    thread.stop()


@contextmanager
def recording(lock: str, outage: Outage, clock: ClientClock, ttl: str = "1h") -> Iterator[subprocess.Popen[str]]:
    """A `simpul lock` whose command has succeeded, and that is trying to record the period."""
    options = f"--url=http://127.0.0.1:{outage.port}", f"--ttl={ttl}", "--once=2031"
    with running("lock", lock, *options, "--", "true", program=clock.program) as process:
        outage.wait_for_retry(process)
        yield process


def runs_again(lock: str) -> bool:
    run("unlock", lock, "--reason", "its lease has not ended in real time")
    done = run("lock", lock, "--once=2031", "--", "echo", "again")
    assert done.returncode == 0, done.stderr
    return done.stdout == "again\n"


@pytest.mark.parametrize("ttl", ["20s", "1h"], ids=["after the lease", "within the lease"])
@pytest.mark.first_cases(1)
def test_period_is_recorded_after_an_outage_that_outlasts_the_timeout(
    name: Name, outage: Outage, client_clock: ClientClock, ttl: str
) -> None:
    lock = name()
    with recording(lock, outage, client_clock, ttl) as process:
        process.terminate()  # a supervisor would kill the keeper if this ended the wait
        client_clock.advance(25)
        outage.wait_for_retry(process)
        outage.is_over = True
        errors = process.communicate(timeout=DEADLINE_S)[1]
    assert process.returncode == 0, errors
    assert "SIGTERM" not in errors, "the command had ended before the signal"
    assert not runs_again(lock)


def test_outage_of_a_minute_is_reported_with_the_success_of_the_command(
    name: Name, outage: Outage, client_clock: ClientClock
) -> None:
    lock = name()
    with recording(lock, outage, client_clock) as process:
        client_clock.advance(60)
        errors = process.communicate(timeout=DEADLINE_S)[1]
    assert process.returncode == 1
    assert "the command has succeeded, but it may run again" in errors
    assert "Nothing was" not in errors
    assert runs_again(lock)


def test_ctrl_c_ends_the_wait_and_the_period_is_still_recorded(
    name: Name, outage: Outage, client_clock: ClientClock
) -> None:
    lock = name()
    with recording(lock, outage, client_clock) as process:
        process.send_signal(signal.SIGINT)
        assert process.wait(DEADLINE_S) == -signal.SIGINT
        outage.is_over = True
        process.communicate(timeout=DEADLINE_S)  # the keeper has the pipes, too
    assert not runs_again(lock)


@pytest.mark.usefixtures("outage")
def test_forced_release_during_the_command_is_still_reported(name: Name, tmp_path: Path) -> None:
    lock, finish = name(), tmp_path / "finish"
    script = f"echo $$; until [ -e {finish} ]; do sleep 0.01; done"
    with running("lock", lock, "--ttl=1h", "--once=2031", "--", "sh", "-c", script) as process:
        pids(process, 1)
        run("unlock", lock, "--reason", "a test")
        finish.touch()
        assert "a test" in process.communicate(timeout=DEADLINE_S)[1]
    assert process.returncode == 1

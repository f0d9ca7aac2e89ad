"""The server on macOS, and the client's commands on macOS and Windows, as far as Linux can imitate them."""

import os
import select
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest
from simpul import Simpul

from simpul_server.runtime.hang_up import watch_hang_up
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.process_state import is_running
from tests.harness.support import START_MOST_S, HttpNode, free_port, wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="other systems are imitated on Linux")
PROGRAM = str(Path(sys.executable).with_name("simpul"))


@contextmanager
def started(system: str, *words: str, program=(PROGRAM,), **env: str) -> Iterator[subprocess.Popen[str]]:
    env = {**os.environ, "PYTHONPATH": str(Path(__file__).with_name(system)), **env}
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with subprocess.Popen([*program, *words], env=env, text=True, start_new_session=True, **pipes) as process:
        try:
            yield process
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def run(system: str, *words: str, said: str = "") -> tuple[int, str]:
    with started(system, *words) as process:
        output, errors = process.communicate(said, timeout=60)
    assert "Traceback" not in errors, errors
    return process.returncode, output


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture(scope="module")
def sp(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Simpul]:
    """A client of `simpul up` on macOS. In the end that is killed, and must leave nothing running."""
    folder, port, redis_port = tmp_path_factory.mktemp("macos"), free_port(), free_port()
    words = f"up --nodes 1 --port {port} --redis-port {redis_port} --metrics-port 0 --data {folder}/data".split()
    node = HttpNode()
    node.url = f"http://127.0.0.1:{port}"
    with started("macos", *words, XDG_STATE_HOME=str(folder)) as up, pytest.MonkeyPatch.context() as patch:

        def is_ready() -> bool:
            assert up.poll() is None, up.communicate()
            return is_listening(port) and node.get("/readyz").status == 200

        wait_until(is_ready, "the node to be ready", START_MOST_S)
        patch.setenv("SIMPUL_URL", node.url)
        with Simpul(node.url) as client:
            yield client
    wait_until(lambda: not is_listening(port) and not is_listening(redis_port), "the node and Redis to end")


def test_a_disconnect_is_distinguished_from_data_without_pollrdhup(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(select, "POLLRDHUP")
    ours, theirs = socket.socketpair()
    with ours, theirs:
        has_hung_up = watch_hang_up(ours.fileno())
        assert not has_hung_up()
        theirs.send(b"next")
        assert not has_hung_up()
        assert ours.recv(9) == b"next"
        theirs.shutdown(socket.SHUT_WR)
        assert has_hung_up()


@pytest.mark.slow
@pytest.mark.parametrize("system", ["macos", "windows"])
def test_messages_are_delivered_and_commands_run_with_a_lock(sp: Simpul, system: str) -> None:
    assert run(system, "queue", "publish", system, said="a\nb\n")[0] == 0
    assert run(system, "queue", "consume", system, "--max", "2") == (0, "a\nb\n")
    once = ("lock", system, "--ttl", "30s", "--once", "2031", "--")
    with sp.lock(system):
        assert run(system, *once, "true") == (75, "")
    assert run(system, *once, "sh", "-c", "exit 3") == (3, "")
    assert run(system, *once, "cat", said="first") == (0, "first")
    assert run(system, *once, "echo", "second") == (0, "")


@pytest.mark.slow
def test_queue_work_on_macos_ends_the_processes_of_a_failed_command(sp: Simpul) -> None:
    topic = sp.topic("work-on-macos")
    topic.configure(max_deliveries=1)
    topic.publish("no such file")
    script = "sleep 600 & echo $!; cat >&2; exit 3"
    code, output = run("macos", "queue", "work", topic.name, "--burst", "--", "sh", "-c", script)
    assert (code, is_running(int(output))) == (0, False)
    assert [letter.error for letter in topic.peek("dead")] == ["sh ended with exit code 3: no such file"]


@pytest.mark.slow
@pytest.mark.parametrize(("system", "child"), [("macos", "setsid sleep 600"), ("windows", "sleep 600")])
def test_a_command_and_what_it_started_end_when_the_lock_is_lost(sp, system, child, client_clock) -> None:
    name = f"lost-on-{system}"
    words = "lock", name, f"--ttl={LEASE_S}", "--", "sh", "-c", f"{child} & echo $$ $!; wait"
    with started(system, *words, program=client_clock.program) as process:
        pids = [int(word) for word in process.stdout.readline().split()]
        assert run(system, "unlock", name, "--reason", "a test")[0] == 0
        client_clock.advance(LEASE_S / 3)
        wait_until(lambda: not any(map(is_running, pids)), "the processes to end")
        client_clock.advance(LEASE_S / 10)
        assert "is lost" in process.stderr.readline()
        assert process.wait(60) != 0


@pytest.mark.slow
@pytest.mark.first_cases(3)
@pytest.mark.parametrize("line", ["--help", "status", "waits", "keys", "members", "cluster export -", "scripts diff"])
def test_operator_commands_that_only_talk_to_nodes_work_on_windows(sp: Simpul, line: str) -> None:
    code, output = run("windows", *line.split())
    assert code == 0, output


@pytest.mark.slow
def test_lock_on_windows_is_held_after_ctrl_c_until_the_commands_child_has_ended(sp: Simpul) -> None:
    # A shell's background process ignores Ctrl-C.
    with started("windows", "lock", "interrupted", "--", "sh", "-c", "(echo ready; exec sleep 600) & wait") as process:
        process.stdout.readline()
        os.killpg(process.pid, signal.SIGINT)
        message = process.stderr.readline()
        assert "The lock is held until these processes have ended" in message
        assert run("windows", "lock", "interrupted", "--", "true") == (75, "")
        os.kill(int(message.split()[-2]), signal.SIGTERM)
        process.wait(60)
    sp.lock("interrupted", wait=0).acquire().release()

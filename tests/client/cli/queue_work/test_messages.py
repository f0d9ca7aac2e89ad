"""`simpul queue work`: what a command gets, and what its exit code and output do to the message."""

import json
import signal
import subprocess
from pathlib import Path

import pytest

from simpul_server.access.credential import Credential
from tests.client.cli.processes import PROGRAM, pids, run
from tests.client.cli.queue_work.shell_worker import UNTIL_FINISH, Work, program_with, read_until
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = pytest.mark.slow


def save_program(name: str, content: bytes, mode: int = 0o755) -> None:
    Path(name).write_bytes(content)
    Path(name).chmod(mode)


def test_command_gets_data_and_id_unchanged_in_any_locale(work: Work, monkeypatch: pytest.MonkeyPatch) -> None:
    inputs = {
        "plain": ("a.png", b"a.png"),
        "$(touch hacked) `touch hacked`; -rf": ("'; touch hacked; '", b"'; touch hacked; '"),
        "é → 😀": ("é → 😀", "é → 😀".encode()),
        "a=b": ("nul\0 esc\x1b[31m cr\r\nlf\n", b"nul\0 esc\x1b[31m cr\r\nlf\n"),
        "empty": ("", b""),
        "null": (None, b"null"),
        "object": ({"é": [1.5, 2**63, "\n"]}, '{"é":[1.5,9223372036854775808,"\\n"]}'.encode()),
        "bytes": (b"\xff\0", b"/wA="),
        "large": ("x" * 1_000_000, b"x" * 1_000_000),
    }
    for message_id, (data, _) in inputs.items():
        work.topic.publish(data, id=message_id)
    for variable, value in {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}.items():
        monkeypatch.setenv(variable, value)
    script = 'test -f /dev/stdin && printf "%s|%s|" "$SIMPUL_MESSAGE_ID" "$SIMPUL_MESSAGE_ATTEMPT" && cat'
    done = work.burst("sh", "-c", script)
    assert (done.returncode, done.stderr) == (0, b""), "cron would send a mail"
    assert done.stdout == b"".join(b"%s|1|%s\n" % (name.encode(), text) for name, (_, text) in inputs.items())
    assert work.topic.status().finished == len(inputs)
    assert not Path("hacked").exists()


def test_json_gives_the_whole_message_of_a_subscription(work: Work) -> None:
    work.topic.subscribe("mail")
    work.topic.publish({"order": 17}, id="o-17", key="ada", headers={"tenant": "acme"})
    done = work.burst("--json", "--subscription=mail", "sh", "-c", "cat", "--subscription=a", "--subscription=b")
    expected = {"id": "o-17", "attempt": 1, "data": {"order": 17}, "key": "ada", "headers": {"tenant": "acme"}}
    assert json.loads(done.stdout).items() >= expected.items()
    assert done.stderr == b"", "the command's own options are no repeated options"


@pytest.mark.release
def test_script_without_shebang_runs_with_the_open_files_of_the_caller(work: Work) -> None:
    save_program("script", b"cat >&3; readlink /proc/$PPID/fd/2 >&3\n")
    work.topic.publish(1)
    assert work.burst("./script", redirect="3> log <&- 2>&-").returncode == 0
    assert Path("log").read_text() == "1\n/dev/null\n", "a closed stream's number must not go to a connection"


def test_concurrency_runs_commands_at_the_same_time_with_the_stored_visibility(work: Work) -> None:
    work.topic.configure(visibility=600)
    work.topic.publish_many(range(3))
    worker = work.start(f"echo $$; {UNTIL_FINISH}", "--concurrency=3", "--burst")
    assert all(map(is_running, pids(worker, 3)))
    Path("finish").touch()
    assert worker.communicate(timeout=DEADLINE_S) == ("", ""), "a worker that overrides the visibility warns"
    assert work.topic.status().finished == 3


@pytest.mark.release
def test_key_needs_only_the_scope_to_consume_except_for_a_burst(
    work: Work, nodes: list[NodeProcess], monkeypatch: pytest.MonkeyPatch
) -> None:
    key = Credential.make()
    nodes[0].ok(
        "/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=[f"queue:consume:{work.topic.name}"]
    )
    monkeypatch.setenv("SIMPUL_URL", nodes[0].url)
    monkeypatch.setenv("SIMPUL_KEY", str(key))
    work.topic.publish_many([0, 3])
    refused = work.burst("touch", "started")
    assert (refused.returncode, Path("started").exists()) == (1, False)
    assert b"no scope queue:read" in refused.stderr
    worker = work.start('exit "$(cat)"')
    read_until(worker.stderr, "is a dead letter")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0
    assert (work.topic.status().finished, work.topic.status().dead) == (1, 1)


def test_failure_is_retried_after_the_default_backoff(work: Work) -> None:
    work.topic.configure(max_deliveries=2)
    work.topic.publish(1)
    worker = work.start('echo "$SIMPUL_MESSAGE_ATTEMPT $(date +%s%N)"; exit 1')
    (first, failed_ns), (second, retried_ns) = (map(int, worker.stdout.readline().split()) for _ in range(2))
    assert (first, second) == (1, 2)
    assert retried_ns - failed_ns >= 0.8e9


def test_dead_letter_has_the_exit_code_and_the_end_of_standard_error(work: Work) -> None:
    scripts = {
        "seq 100000 >&2; echo 'no such customer' >&2; echo >&2; exit 3": "ended with exit code 3: no such customer",
        r"printf '10%%\r\377\000 bad' >&2; exit 127": "ended with exit code 127: \ufffd bad",
        "kill -SEGV $$": "was killed by SIGSEGV",
    }
    work.topic.publish_many(list(scripts))
    done = work.burst("sh", "-c", 'ulimit -c 0; eval "$(cat)"')
    assert done.returncode == 0
    assert b"".join(b"%d\n" % number for number in range(1, 100_001)) in done.stderr
    letters = {letter.data: letter for letter in work.topic.peek("dead")}
    assert {script: letter.error for script, letter in letters.items()} == {
        script: f"sh {error}" for script, error in scripts.items()
    }
    assert letters[next(iter(scripts))].traceback.endswith("99999\n100000\nno such customer")


@pytest.mark.parametrize("redirect", ["2> /dev/full", "2> >(true)"])
@pytest.mark.release
def test_unwritable_standard_error_changes_no_outcome(work: Work, redirect: str) -> None:
    work.topic.publish_many([0, 3])
    assert work.burst("sh", "-c", 'seq 50000 >&2 && exit "$(cat)"', redirect=redirect).returncode == 0
    assert [letter.error for letter in work.topic.peek("dead")] == ["sh ended with exit code 3: 50000"]


@pytest.mark.parametrize(
    ("program", "code", "text"),
    [
        ("./no-interpreter", 127, "its first line ends with CRLF"),
        ("./not-executable", 126, "Permission denied"),
        ("./other-cpu", 126, "Exec format error"),
        ("echo a b", 127, "To run a line in a shell: simpul queue work"),
    ],
)
@pytest.mark.first_cases(1)
def test_command_that_cannot_start_uses_no_attempt(work: Work, program: str, code: int, text: str) -> None:
    save_program("not-executable", b"true\n", 0o644)
    save_program("no-interpreter", b"#!/bin/sh\r\ntrue\r\n")
    save_program("other-cpu", b"\x7fELF\0\0\n")
    work.topic.publish_many([1, 2, 3])
    done = work.burst("--concurrency=2", program)
    assert done.returncode == code
    (line,) = done.stderr.decode().splitlines()
    assert text in line
    assert sorted(work.take_ready()) == [(1, 1), (2, 1), (3, 1)]


def test_missing_command_is_reported_before_a_message_arrives(work: Work) -> None:
    assert run("queue", "work", work.topic.name, "--", "missing").returncode == 127


@pytest.mark.parametrize("redirect", ["> >(true)", ">&-"])
@pytest.mark.first_cases(1)
def test_no_command_starts_if_the_output_is_closed(work: Work, redirect: str) -> None:
    work.topic.publish_many([1, 2])
    line = f"exec {redirect}; wait $!; {PROGRAM} queue work {work.topic.name} touch started"
    done = subprocess.run(["bash", "-c", line], capture_output=True, timeout=DEADLINE_S, check=False)
    assert done.returncode == 1
    assert b"standard output" in done.stderr
    assert not Path("started").exists()
    assert sorted(work.take_ready()) == [(1, 1), (2, 1)]


@pytest.mark.parametrize("redirect", ["2>&1 | head -1", "| head -1"])
@pytest.mark.first_cases(1)
def test_command_that_fails_when_the_output_closes_uses_no_attempt(work: Work, redirect: str) -> None:
    work.topic.publish_many([1, 2])
    assert work.burst("yes", redirect=redirect).returncode == 1
    assert sorted(work.take_ready()) == [(1, 1), (2, 1)]


@pytest.mark.parametrize("code", [1, 0])
@pytest.mark.first_cases(1)
def test_command_of_a_lost_delivery_finishes_with_a_warning(work: Work, code: int) -> None:
    work.topic.configure(visibility=1, max_deliveries=100)
    work.topic.publish(1)
    worker = work.start(f"echo $$; {UNTIL_FINISH}; echo finished; exit {code}")
    pids(worker, 1)
    worker.send_signal(signal.SIGSTOP)
    (taken,) = work.topic.consume(wait=DEADLINE_S, visibility=600)
    worker.send_signal(signal.SIGCONT)
    read_until(worker.stderr, "may be delivered again")
    worker.terminate()
    read_until(worker.stderr, "finishing the running jobs")
    Path("finish").touch()
    assert worker.stdout.read() == "finished\n"
    assert "Traceback" not in worker.stderr.read()
    assert worker.wait(DEADLINE_S) == 0
    taken.ack()


def test_failure_that_cannot_be_reported_is_not_acknowledged(work: Work) -> None:
    work.topic.configure(max_deliveries=2)
    work.topic.publish(1)
    refuse_nack = (
        "from simpul.queue import settling\n"
        "from simpul.error import NoAnswer\n"
        "def report_failure(*_):\n"
        "    raise NoAnswer('No node responds.', '')\n"
        "    yield\n"
        "settling.report_failure = report_failure"
    )
    worker = work.start("exit 1", program=program_with(refuse_nack))
    read_until(worker.stderr, "will be redelivered")
    worker.terminate()
    assert worker.wait(DEADLINE_S) == 0
    assert (work.topic.status().inflight, work.topic.status().finished) == (1, 0)

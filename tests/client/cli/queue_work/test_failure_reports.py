"""`simpul queue work`: how a failure is stored and reported."""

import os
import pty
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.client.cli.processes import PROGRAM, run
from tests.client.cli.queue_work.shell_worker import UNTIL_FINISH, Work
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow

EVALUATE = ("sh", "-c", 'eval "$(cat)"')
"""A command that runs its message as a shell line."""


def test_reject_codes_bury_at_once_and_other_failures_are_retried(work: Work) -> None:
    work.topic.configure(max_deliveries=5, backoff=600)
    work.topic.publish_many(["echo 'bad row' >&2; exit 65", "exit 9", "exit 1", "kill -9 $$", "exit 0"])
    assert work.burst("--reject-code=65", "--reject-code=9", "--reject-code=137", *EVALUATE).returncode == 0
    assert {(letter.reason, letter.attempts, letter.traceback or "") for letter in work.topic.peek("dead")} == {
        ("sh ended with exit code 65: bad row", 1, "bad row"),
        ("sh ended with exit code 9", 1, ""),
    }
    assert {message.data for message in work.topic.peek("delayed")} == {"exit 1", "kill -9 $$"}


def test_time_limit_does_not_reject_a_command_that_exits_with_a_reject_code(work: Work) -> None:
    work.topic.configure(max_deliveries=5, backoff=600)
    work.topic.publish(f"trap 'exit 65' TERM; {UNTIL_FINISH}")
    assert work.burst("--reject-code=65", "--time-limit=0.3", *EVALUATE).returncode == 0
    assert (work.topic.status().delayed, work.topic.status().dead) == (1, 0)


@pytest.mark.parametrize("code", ["0", "-9", "256"])
def test_reject_code_that_no_failure_can_have_is_a_usage_error(work: Work, code: str) -> None:
    done = run("queue", "work", work.topic.name, "--burst", f"--reject-code={code}", "--", "true")
    assert done.returncode == 2
    assert "is not in the range" in done.stderr


def test_colours_are_passed_on_but_not_stored(work: Work) -> None:
    output = b"\x1b[?25l\x1b[1;38;5;9m\x1b[Kno\x1b(B\x1b[m \x1b]8;;file:///a\x1b\\such\x1b]8;;\x07 [1m] file\n\x1b[0m"
    Path("output").write_bytes(output)
    work.topic.publish("cat output >&2; exit 1")
    assert output in work.burst(*EVALUATE).stderr
    (letter,) = work.topic.peek("dead")
    assert (letter.error, letter.traceback) == ("sh ended with exit code 1: no such [1m] file", "no such [1m] file")


@pytest.mark.skipif(not shutil.which("node"), reason="no Node.js on this machine")
def test_cause_is_found_before_more_fields_than_a_traceback_keeps(work: Work) -> None:
    work.topic.publish(1)
    work.burst("node", "-e", 'throw Object.assign(new Error("no rows"), { rows: Array(100).fill("x".repeat(500)) })')
    (letter,) = work.topic.peek("dead")
    assert letter.error == "node ended with exit code 1: Error: no rows"
    assert len(letter.traceback) == 8000


@pytest.mark.parametrize(
    ("words", "text"),
    [
        ([""], "topic: has 0 bytes"),
        (["mails\r", "--stop-after=1"], "topic: contains a control character"),
        (["mails", "--subscription=audit\r"], "subscription: contains a control character"),
    ],
)
@pytest.mark.usefixtures("work")
def test_invalid_name_ends_the_worker_at_once(words: list[str], text: str) -> None:
    done = run("queue", "work", *words, "--", "true")
    (line,) = done.stderr.splitlines()
    assert done.returncode == 1
    assert text in line


def burst_on_terminal(topic: str) -> bytes:
    """Returns the standard error of a burst, which is a terminal."""
    terminal, device = pty.openpty()
    with open(terminal, "rb", buffering=0) as screen, open(device, "wb", buffering=0) as stderr:
        command = [PROGRAM, "queue", "work", topic, "--burst", "--", "true"]
        subprocess.run(command, stderr=stderr, timeout=DEADLINE_S, check=True)
        os.write(device, b"END\n")
        return b"".join(iter(screen.readline, b"END\r\n"))


def test_burst_on_an_unknown_topic_gives_a_hint_only_on_a_terminal(work: Work) -> None:
    unknown = f"{work.topic.name}-typo"
    assert f"{unknown} has no messages and no settings: check its name.".encode() in burst_on_terminal(unknown)
    assert b"check its name" not in burst_on_terminal(work.topic.name)
    from_cron = run("queue", "work", unknown, "--burst", "--", "true")
    assert (from_cron.returncode, from_cron.stderr) == (0, "")

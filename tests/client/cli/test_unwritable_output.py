"""Commands whose standard output or standard error is full, closed or read-only."""

import os
import subprocess
from collections.abc import Callable

import pytest
from simpul import Simpul

from tests.client.cli.processes import PROGRAM
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow

FULL, BAD = "No space left on device", "Bad file descriptor"


def run_line(line: str, url: str, name: str) -> subprocess.CompletedProcess[str]:
    env = os.environ | {"SIMPUL_URL": url, "NAME": name}
    env.pop("PYTHONUNBUFFERED", None)  # it hides a failed flush at the exit
    command = ["sh", "-c", f"{PROGRAM} {line}"]
    return subprocess.run(command, env=env, capture_output=True, text=True, timeout=DEADLINE_S, check=False)


@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("queue consume $NAME --max 2 > /dev/full", FULL),
        ("queue export $NAME > /dev/full", FULL),
        ("queue consume $NAME --max 2 >&-", BAD),
        ("queue consume $NAME --json 1< /dev/null", BAD),
        ("queue export $NAME >&-", BAD),
        ("status > /dev/full", FULL),
    ],
)
@pytest.mark.first_cases(2)
def test_unwritable_output_is_reported_in_one_line_and_loses_no_message(
    sp: Simpul, urls: list[str], name: Callable[[], str], line: str, cause: str
) -> None:
    if "/dev/full" in line and not os.path.exists("/dev/full"):
        pytest.skip("this system has no /dev/full")
    topic = sp.topic(name())
    topic.publish_many([1, 2])
    done = run_line(line, urls[0], topic.name)
    assert (done.returncode, done.stderr) == (1, f"simpul: the standard output cannot be written: {cause}\n")
    assert [(message.data, message.attempt) for message in topic.consume(2)] == [(1, 1), (2, 1)]


@pytest.mark.skipif(not os.path.exists("/dev/full"), reason="this system has no /dev/full")
@pytest.mark.parametrize(("line", "code"), [("lock $NAME true", 75), ("lock $NAME-free missing-program", 127)])
@pytest.mark.first_cases(1)
def test_full_standard_error_does_not_change_the_exit_code(
    sp: Simpul, urls: list[str], name: Callable[[], str], line: str, code: int
) -> None:
    lock = name()
    with sp.lock(lock):
        assert run_line(f"{line} 2> /dev/full", urls[0], lock).returncode == code

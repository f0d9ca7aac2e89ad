"""`simpul queue work` on Windows. `make windows-test` runs this."""

import os
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul, Topic

from tests.harness.support import wait_until
from tests.systems.wine.environment import SLOW_START_S, TEST_TIMEOUT_S, Windows

pytestmark = pytest.mark.timeout(TEST_TIMEOUT_S)

HANDLER = """
import os, pathlib, subprocess, sys, time

action = sys.stdin.read().strip()
# Not through the launcher of the virtual environment, whose own job object would end the child.
subprocess.Popen([sys._base_executable, "child.py", action])
while not os.path.exists(f"{action}.started"):
    time.sleep(0.05)
print(f"STARTED-{action}", flush=True)
if action == "fail":
    sys.exit("no such customer")
while action == "wait" and not os.path.exists("finish"):
    time.sleep(0.05)
"""
CHILD = """
import os, pathlib, sys, time

pathlib.Path(f"{sys.argv[1]}.started").touch()
while not os.path.exists("finish"):
    time.sleep(0.05)
"""


@pytest.fixture
def topic(sp: Simpul, windows: Windows, request: pytest.FixtureRequest) -> Iterator[Topic]:
    (windows.folder / "handler.py").write_text(HANDLER)
    (windows.folder / "child.py").write_text(CHILD)
    topic = sp.topic(request.node.name)
    topic.configure(max_deliveries=1, keep=600)
    yield topic
    (windows.folder / "finish").touch()


def handler(windows: Windows) -> tuple[str, str]:
    return windows.output("python", "-c", "import sys; print(sys._base_executable)").decode().strip(), "handler.py"


def processes_with(windows: Windows, *words: str) -> list[int]:
    """The Linux ids of the processes in the test's folder whose command line ends with these words."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            arguments = (process / "cmdline").read_bytes().decode(errors="replace").replace("\0", " ").split()
            if tuple(arguments[-len(words) :]) == words and (process / "cwd").samefile(windows.folder):
                found.append(int(process.name))
        except OSError:  # it has ended
            continue
    return found


def test_queue_work_passes_data_and_id_in_utf_8(windows: Windows, topic: Topic) -> None:
    topic.publish("café → 😀\n\x1a\0", id="é & %PATH%")
    program = "import os, sys; print(ascii([os.environ['SIMPUL_MESSAGE_ID'], sys.stdin.buffer.read().decode()]))"
    output = windows.output("simpul", "queue", "work", topic.name, "--burst", "--", "python", "-c", program)
    assert output.decode().strip() == ascii(["é & %PATH%", "café → 😀\n\x1a\0\r\n"])
    assert topic.status().finished == 1


def test_queue_work_runs_a_batch_file_and_reports_a_missing_command(windows: Windows, topic: Topic) -> None:
    topic.publish(1)
    assert windows.run("simpul", "queue", "work", topic.name, "--", "missing").returncode == 127
    (windows.folder / "handle.bat").write_text("@exit /b 3\r\n")
    windows.output("simpul", "queue", "work", topic.name, "--burst", "--", "handle")
    assert [letter.error for letter in topic.peek("dead")] == ["handle ended with exit code 3"]


def test_queue_work_ends_only_the_processes_of_a_failed_or_cancelled_command(windows: Windows, topic: Topic) -> None:
    for action in ("succeed", "fail", "wait"):
        topic.publish(action, id=action)
    with windows.console("simpul", "queue", "work", topic.name, "--", *handler(windows)) as console:
        console.wait_for("STARTED-wait")
        assert topic.cancel("wait")
        wait_until(lambda: not topic.status().inflight, "the cancel", SLOW_START_S)
        (letter,) = topic.peek("dead")
        assert letter.error.endswith("ended with exit code 1: no such customer")
        for action in ("fail", "wait"):
            wait_until(lambda action=action: not processes_with(windows, "child.py", action), "the end of the child")
        assert processes_with(windows, "child.py", "succeed")


def test_queue_work_lets_the_command_finish_after_ctrl_c(windows: Windows, topic: Topic) -> None:
    topic.publish_many(["wait", "succeed"])
    with windows.console("simpul", "queue", "work", topic.name, "--", *handler(windows)) as console:
        console.wait_for("STARTED-wait")
        console.press_ctrl_c()
        console.wait_for("finishing")
        (windows.folder / "finish").touch()
        assert console.exit_code() == 0
    assert (topic.status().finished, topic.status().ready) == (1, 1)


def test_queue_work_leaves_no_command_when_it_is_killed(windows: Windows, topic: Topic) -> None:
    topic.publish("wait")
    command = handler(windows)
    with windows.console("simpul", "queue", "work", topic.name, "--", *command) as console:
        console.wait_for("STARTED-wait")
        assert processes_with(windows, "child.py", "wait")
        # The last of these is the interpreter, and the others are its launchers.
        os.kill(max(processes_with(windows, "--", *command)), signal.SIGKILL)
        wait_until(lambda: not processes_with(windows, "child.py", "wait"), "the end of the child")


def test_queue_work_uses_no_attempt_if_its_output_is_closed(windows: Windows, topic: Topic) -> None:
    topic.publish(1)
    program = (
        "import os, subprocess, sys; reader, writer = os.pipe(); os.close(reader); "
        "sys.exit(subprocess.call(sys.argv[1:], stdout=writer))"
    )
    done = windows.run("python", "-c", program, "simpul", "queue", "work", topic.name, "--burst", "cmd", "/c", "exit 3")
    assert done.returncode == 1
    assert b"standard output is closed" in done.stderr
    assert [message.attempt for message in topic.consume()] == [1]

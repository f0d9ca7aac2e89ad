"""The start of a worker: child processes that fail, and the log that it sets up."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.harness.support import START_MOST_S

PROGRAM = """
import builtins, sys
from simpul import Simpul, run_worker
from simpul.worker import processes

processes._PAUSE_S = 0
sp = Simpul(sys.argv[1])

@sp.task(sys.argv[2])
def work(): ...

builtins.prepared = True
run_worker("tasks", processes=2)
"""


@pytest.mark.slow
def test_worker_exits_with_an_error_if_no_child_ever_starts(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "main.py").write_text(PROGRAM)
    (tmp_path / "tasks.py").write_text("prepared")
    command = [sys.executable, "main.py", urls[0], name()]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=START_MOST_S, check=False)
    assert done.returncode == 1
    assert "name 'prepared' is not defined" in done.stderr
    assert done.stderr.splitlines()[-1].startswith("ChildProcessError: No child process of the worker has started")


LOGGING = """
import logging
from simpul import Simpul
from simpul.worker.loading import Program

sp = Simpul()
sp.task("unused")(len)
Program("__main__:sp", log_level="INFO").load()
logging.getLogger("simpul").error("unknown task %s", "\\x1b[2J", exc_info=ValueError("\\x9b2J\\r"))
"""


def test_the_log_of_a_worker_escapes_control_characters() -> None:
    log = subprocess.check_output([sys.executable, "-c", LOGGING], stderr=subprocess.STDOUT)
    assert log.endswith(b"unknown task \\x1b[2J\nValueError: \\x9b2J\\r\n")

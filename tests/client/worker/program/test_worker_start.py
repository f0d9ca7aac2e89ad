"""The start of a worker: child processes that fail, and the log that it sets up."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import Simpul

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import START_MOST_S

PROGRAM = """
import builtins, sys
from simpul import Simpul, run_worker
from simpul.worker_program import processes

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
from simpul.worker_program.loading import Program

sp = Simpul()
sp.task("unused")(len)
Program("__main__:sp", log_level="INFO").load()
logging.getLogger("simpul").error("unknown task %s", "\\x1b[2J", exc_info=ValueError("\\x9b2J\\r"))
"""


def test_the_log_of_a_worker_escapes_control_characters() -> None:
    log = subprocess.check_output([sys.executable, "-c", LOGGING], stderr=subprocess.STDOUT)
    assert log.endswith(b"unknown task \\x1b[2J\nValueError: \\x9b2J\\r\n")


LEVEL = """
import logging
from simpul import run_worker

logging.addLevelName(15, "verbose")
sp = Simpul()

@sp.task(TOPIC, name="work")
def work():
    note(logging.getLogger().level)
"""


def run_with_level(shop: Shop, options: str) -> subprocess.Popen[str]:
    shop.enqueue("work")
    return shop.python(LEVEL, "-c", f"from simpul import run_worker; run_worker('shop', burst=True, {options})")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "level"),
    [
        ("log_level='info'", 20),
        ("log_level=' Error\\n'", 40),
        ("log_level='10'", 10),
        ("log_level='verbose'", 15),
        ("log_level=20, processes=1", 20),
    ],
)
def test_log_level_is_a_name_in_any_case_or_a_number(shop: Shop, options: str, level: int) -> None:
    log_at_exit(run_with_level(shop, options))
    assert shop.ledger() == [str(level)]


@pytest.mark.slow
def test_unknown_log_level_raises_an_error_that_names_the_levels(shop: Shop) -> None:
    log = log_at_exit(run_with_level(shop, "log_level='loud'"), exit_code=1)
    assert log.endswith(
        "ValueError: log_level: 'loud' is neither a number nor debug, info, warning, error or critical\n"
    )


OPTIONS = """
import sys
from simpul import Simpul

sp = Simpul()
sp.task("unused")(len)
if sys.argv[0].endswith("child.py"):
    print(sys.flags.optimize, sys.warnoptions, sys._xoptions, flush=True)
"""


@pytest.mark.slow
def test_child_processes_inherit_interpreter_options(urls: list[str], tmp_path: Path) -> None:
    (tmp_path / "tasks.py").write_text(OPTIONS)
    python = [sys.executable, "-O", "-W", "ignore::UserWarning", "-X", "utf8", "-X", "int_max_str_digits=999"]
    command = [*python, "-m", "simpul", "worker", "tasks", "--processes", "1", "--url", urls[0]]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True) as worker:
        assert worker.stdout is not None
        printed = worker.stdout.readline()
        worker.terminate()
    assert printed == "1 ['ignore::UserWarning'] {'utf8': True, 'int_max_str_digits': '999'}\n"


UNGUARDED = """
import multiprocessing, os, sys
from concurrent.futures import ProcessPoolExecutor
from simpul import Simpul

sp = Simpul(sys.argv[1])

def square(number):
    return number * number

@sp.task(sys.argv[2])
def in_pool(method):
    with ProcessPoolExecutor(1, multiprocessing.get_context(method)) as pool:
        return pool.submit(square, 7).result()

sp.run_workers()
"""


@pytest.mark.slow
def test_unguarded_run_workers_allows_a_process_pool(
    sp: Simpul, urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    (tmp_path / "main.py").write_text(UNGUARDED)
    topic = name()
    with subprocess.Popen([sys.executable, "main.py", urls[0], topic], cwd=tmp_path, start_new_session=True) as worker:
        try:
            for method in ("forkserver", "spawn"):
                assert sp.enqueue(topic, "in_pool", [method], keep=60).result(wait=START_MOST_S) == 49
        finally:
            os.killpg(worker.pid, signal.SIGKILL)

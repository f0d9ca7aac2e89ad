"""In a program that PyInstaller has frozen, `sys.executable` is the program itself, and ignores Python's options."""

import sys

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.regressions.features import since

pytestmark = pytest.mark.slow

PROGRAM = """
import sys
from simpul import run_worker

sys.frozen, sys.executable = True, os.path.abspath("shop")
sys.orig_argv = [sys.executable, *sys.argv[1:]]
sys.modules["shop"] = sys.modules["__main__"]

is_copy = "IS_COPY" in os.environ
os.environ["IS_COPY"] = "1"
if is_copy and "SIMPUL_WORKER_CHILD" not in os.environ:
    note("a second worker")
    sys.exit(2)  # this bounds the processes, as a parser of arguments would

sp = Simpul(timeout=60)

@sp.task(TOPIC, name="work")
def work():
    note("ran in a child" if is_copy else "ran in the parent")

run_worker("shop", burst=True, OPTIONS)
"""


@pytest.fixture
def run_frozen(shop):
    executable = shop.folder / "shop"
    executable.write_text(f'#!/bin/sh\nexec "{sys.executable}" shop.py "$@"\n')
    executable.chmod(0o755)
    shop.enqueue("work")
    return lambda options: shop.python(PROGRAM.replace("OPTIONS", options), "shop.py")


@since("0.17.0", "the check for a frozen program")
def test_frozen_program_with_processes_raises_before_it_starts_any(shop, run_frozen):
    error = log_at_exit(run_frozen("processes=2"), exit_code=1).splitlines()[-1]
    assert shop.ledger() == []
    assert error.startswith("ChildProcessError: A frozen program")
    assert "`concurrency`" in error


def test_frozen_program_with_concurrency_runs_its_jobs(shop, run_frozen):
    log_at_exit(run_frozen("concurrency=2"))
    assert shop.ledger() == ["ran in the parent"]


def test_frozen_program_whose_children_rerun_it_runs_its_jobs(shop, run_frozen):
    """That is how a frozen `manage.py simpul_worker --processes` starts them."""
    log_at_exit(run_frozen("processes=2, rerun=True"))
    assert "ran in a child" in shop.ledger()


@since("0.17.0", "the check for a frozen program")
def test_frozen_program_whose_children_rerun_it_starts_no_second_worker(shop, run_frozen):
    log = log_at_exit(run_frozen("processes=2, rerun=True"))
    assert shop.ledger() == ["ran in a child"]
    assert log.count("no guardian") == 1

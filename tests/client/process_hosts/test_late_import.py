"""A program may use the client for the first time after its main thread has ended."""

import subprocess
import sys
from collections.abc import Callable

import pytest
from simpul import Simpul

from tests.harness.support import START_MOST_S

PROGRAM = """
import atexit, sys, threading

def report():
    if threading.current_thread() is not threading.main_thread():
        threading.main_thread().join()
    from simpul import AsyncSimpul, Simpul
    Simpul(sys.argv[1], timeout=60).enqueue(sys.argv[2], "report")
"""


@pytest.mark.slow
@pytest.mark.parametrize("start", ["atexit.register(report)", "threading.Thread(target=report).start()"])
def test_client_can_be_imported_at_shutdown(sp: Simpul, urls: list[str], name: Callable[[], str], start: str) -> None:
    topic = sp.topic(name())
    subprocess.run([sys.executable, "-c", PROGRAM + start, urls[0], topic.name], check=True, timeout=START_MOST_S)
    assert topic.status().ready == 1

"""A stopping worker keeps a job's locks while a thread of anyio works, and only then."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("threads", ["native", "gevent"])
def test_anyio_thread_is_busy_unless_it_waits_at_its_own_queue(threads: str) -> None:
    command = [sys.executable, "-P", str(Path(__file__).with_name("anyio_threads.py")), threads]
    subprocess.run(command, check=True, timeout=DEADLINE_S)

"""Tests of running work in a fork."""

import os
import signal
from multiprocessing import get_context

from tests.simulator.forks import in_fork


def test_work_ends_when_the_process_that_waits_for_it_is_killed() -> None:
    reading, writing = os.pipe()

    def work() -> None:
        os.write(writing, b".")
        signal.pause()

    waiting = get_context("fork").Process(target=in_fork, args=(work,))
    waiting.start()
    os.close(writing)
    with os.fdopen(reading, "rb", buffering=0) as pipe:
        assert pipe.read(1) == b"."
        waiting.kill()
        waiting.join()
        assert not pipe.read(1), "somebody can still write"

"""Tests of running work in a fork."""

import os
import signal
import sys
from multiprocessing import get_context

from tests.harness.forking import forks_with_threads
from tests.simulator.forks import in_fork


@forks_with_threads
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


@forks_with_threads
def test_a_sigterm_during_the_fork_is_not_lost() -> None:
    """Python ignores an exception that a signal handler raises inside a fork hook, such as that of `logging`."""

    def is_ended() -> bool:
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
        os.register_at_fork(after_in_parent=lambda: signal.raise_signal(signal.SIGTERM))
        try:
            in_fork(bool)
        except SystemExit:
            return True
        return False

    assert in_fork(is_ended)

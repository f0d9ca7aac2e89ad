"""Runs a function in a fork of this process. The fork needs no imports, and it exits without cleaning up."""

import ctypes
import os
import pickle
import signal
import traceback
from collections.abc import Callable
from typing import TypeVar

Result = TypeVar("Result")

_PR_SET_PDEATHSIG = 1
_libc = ctypes.CDLL(None)


class ForkFailed(Exception):
    """The fork raised an exception or died. The message is the traceback or the exit status."""


def end_with_parent(by: signal.Signals) -> None:
    """Have the kernel send this signal to the current process when its parent ends, even by SIGKILL."""
    _libc.prctl(_PR_SET_PDEATHSIG, by)


def in_fork(work: Callable[[], Result]) -> Result:
    """Call `work` in a fork and return its result. Raises ForkFailed."""
    reading, writing = os.pipe()
    child = _fork()
    if child == 0:
        end_with_parent(signal.SIGKILL)
        os.close(reading)
        _work(work, writing)
    os.close(writing)
    with os.fdopen(reading, "rb") as pipe:
        pickled = pipe.read()
    _, status = os.waitpid(child, 0)
    if not pickled:
        raise ForkFailed(f"it ended with status {status}")
    is_done, result = pickle.loads(pickled)  # noqa: S301 - the data comes from our own fork
    if not is_done:
        raise ForkFailed(result)
    return result  # type: ignore[no-any-return]


def _fork() -> int:
    """Fork with SIGTERM held back. Python would ignore the SystemExit of a handler that runs inside a fork hook."""
    blocked = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTERM})
    try:
        return os.fork()
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, blocked)


def _work(work: Callable[[], object], writing: int) -> None:
    """Write the outcome of `work` to the pipe and exit the process."""
    try:
        pickled = pickle.dumps((True, work()))
    except BaseException:
        pickled = pickle.dumps((False, traceback.format_exc()))
    try:
        with os.fdopen(writing, "wb") as pipe:
            pipe.write(pickled)
    finally:
        os._exit(0)

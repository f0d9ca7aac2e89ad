"""Runs work in a fork of this process, which has imported everything, and then ends without tidying up."""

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
    """The traceback of what was raised there."""


def end_with_parent(by: signal.Signals) -> None:
    """Have the kernel send this signal when the process that began this one ends, also when it is killed."""
    _libc.prctl(_PR_SET_PDEATHSIG, by)


def in_fork(work: Callable[[], Result]) -> Result:
    """Raises ForkFailed."""
    reading, writing = os.pipe()
    child = os.fork()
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
    is_done, result = pickle.loads(pickled)  # noqa: S301 - from a process of our own
    if not is_done:
        raise ForkFailed(result)
    return result  # type: ignore[no-any-return]


def _work(work: Callable[[], object], writing: int) -> None:
    """Never returns."""
    try:
        pickled = pickle.dumps((True, work()))
    except BaseException:
        pickled = pickle.dumps((False, traceback.format_exc()))
    try:
        with os.fdopen(writing, "wb") as pipe:
            pipe.write(pickled)
    finally:
        os._exit(0)

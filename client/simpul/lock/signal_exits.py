"""Recognizes an exception that the program's own signal handler has raised."""

from __future__ import annotations

import inspect
import signal
from collections.abc import Collection
from itertools import islice
from traceback import walk_tb
from types import FrameType

from simpul.common.exceptions.error_chain import error_chain

_STOP_SIGNALS = [
    getattr(signal, name) for name in ("SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGBREAK") if hasattr(signal, name)
]


def is_caused_by_stop_signal(error: BaseException) -> bool:
    return _is_raised_by_handler(error, _STOP_SIGNALS)


def is_caused_by_any_signal(error: BaseException) -> bool:
    return _is_raised_by_handler(error, signal.valid_signals())


def _is_raised_by_handler(error: BaseException, signals: Collection[int]) -> bool:
    """Whether a handler has raised this exception, or the one that it replaces. The frame that has caught an exception
    does not count: it may be a handler that does the work itself.
    """
    return any(
        isinstance(cause, KeyboardInterrupt)
        or any(_is_handler(frame, signals) for frame, _ in islice(walk_tb(cause.__traceback__), 1, None))
        for cause in error_chain(error)
    )


def _is_handler(frame: FrameType, signals: Collection[int]) -> bool:
    """Python calls a handler with the signal's number and a frame. These identify it better than `signal.getsignal`: a
    handler may be wrapped, may replace itself, or may be called by the program at its normal end.
    """
    names, rest, _, values = inspect.getargvalues(frame)
    if frame.f_globals.get("__name__") == "gevent.hub" and frame.f_code.co_qualname == "signal.handle":
        return True  # gevent.signal_handler passes neither
    if any(name not in values for name in (*names, rest) if name):  # it has deleted its arguments
        return any(getattr(signal.getsignal(number), "__code__", None) is frame.f_code for number in signals)
    arguments = [values[name] for name in names]
    if rest and isinstance(values[rest], tuple):
        arguments += values[rest]
    return any(isinstance(value, FrameType) for value in arguments) and any(
        isinstance(value, int) and value in signals for value in arguments
    )

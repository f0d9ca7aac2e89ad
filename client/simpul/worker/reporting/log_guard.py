"""Keeps an error in the program's log handlers, filters or record factory from ending a worker's threads and tasks.

`logging` passes such an error to the caller of the logger. So this overrides two methods on the worker's own loggers.
The overrides stay, because several threads may start and stop workers, but they catch errors only while a worker runs.
"""

from __future__ import annotations

import logging
import sys
import textwrap
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from simpul.common.output.terminal_text import escaped
from simpul.queue.message import WorkerStopped

_LOGGER_NAMES = ("simpul", "simpul.jobs")
_CAUGHT = (Exception, WorkerStopped)
"""A handler that calls the job's `emit` or `progress` gets WorkerStopped after the stop timeout."""
_RECORD_ARGUMENT_COUNT = 8
"""How many leading parameters `Logger.makeRecord` and `LogRecord` have in common."""
_active_guards: set[object] = set()


@contextmanager
def guarding_loggers() -> Iterator[None]:
    """During this block, errors from logging the worker's records go to standard error, in all threads."""
    for logger in map(logging.getLogger, _LOGGER_NAMES):
        vars(logger).setdefault("makeRecord", partial(_make_record, logger))
        vars(logger).setdefault("handle", partial(_handle, logger))
    guard = object()
    _active_guards.add(guard)
    try:
        yield
    finally:
        _active_guards.remove(guard)


def _as_part_of_logging(function: Callable[..., Any]) -> Callable[..., Any]:
    """Gives a function's frames the file name of `logging`.

    A handler such as Loguru's InterceptHandler takes the first frame of any other file for the origin of a record.
    """
    function.__code__ = function.__code__.replace(co_filename=getattr(logging, "__file__", "logging"))
    return function


@_as_part_of_logging
def _make_record(logger: logging.Logger, *args: Any, **kwargs: Any) -> logging.LogRecord:
    try:
        return type(logger).makeRecord(logger, *args, **kwargs)
    except _CAUGHT as error:
        if not _active_guards:
            raise
        record = logging.LogRecord(*args[:_RECORD_ARGUMENT_COUNT])
        _report(record, error)
        return record


@_as_part_of_logging
def _handle(logger: logging.Logger, record: logging.LogRecord) -> None:
    try:
        type(logger).handle(logger, record)  # looked up each time, because tracers patch the class
    except _CAUGHT as error:
        if not _active_guards:
            raise
        _report(record, error)


def _report(record: logging.LogRecord, error: BaseException) -> None:
    """Writes the record and the error. `Handler.handleError` would be silent if `logging.raiseExceptions` is off."""
    with suppress(*_CAUGHT):  # standard error may be closed, or be redirected to the same handler
        below_guard = error.__traceback__.tb_next if error.__traceback__ else None
        trace = "".join(traceback.format_exception(type(error), error, below_guard))
        details = f"{logging.Formatter().format(record)}\n{trace}"
        heading = "simpul: Logging this record failed, and the worker continues. Check your log handlers and filters."
        sys.stderr.write(f"{heading}\n{textwrap.indent(escaped(details), '    ')}")

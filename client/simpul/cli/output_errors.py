"""Handles a standard output or standard error that cannot be written, because it is closed or its disk is full."""

from __future__ import annotations

import errno
import os
import stat
import sys
import traceback
from contextlib import suppress
from typing import NoReturn

import click


def require_output() -> None:
    """Exits if the program was started without a standard output, where click would drop the text in silence."""
    if sys.stdout is None:
        exit_for_output_error(OSError(errno.EBADF, os.strerror(errno.EBADF)))


def is_output_error(error: OSError) -> bool:
    frames = traceback.walk_tb(error.__traceback__)
    return _is_closed_pipe(error) or any(frame.f_code is click.echo.__code__ for frame, _ in frames)


def exit_for_output_error(error: OSError) -> NoReturn:
    """Prints the cause, unless it is only that the reader has gone, as `head` does."""
    if not _is_closed_pipe(error):
        with suppress(OSError):
            click.echo(f"simpul: the standard output cannot be written: {error.strerror}", err=True)
    if sys.stdout is not None:
        _discard_output(sys.stdout.fileno())
    sys.exit(1)


def drop_unwritable_errors() -> None:
    """Call this before the exit, so that a standard error that is closed or full does not change the exit code."""
    stream = sys.__stderr__
    if stream is None or stream.closed:
        return
    try:
        stream.flush()
    except OSError:
        _discard_output(stream.fileno())


def _discard_output(descriptor: int) -> None:
    """Without this, Python tries to write a stream's buffer again at its exit, and then changes the exit code."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), descriptor)


def _is_closed_pipe(error: OSError) -> bool:
    if sys.platform == "win32" and error.errno == errno.EINVAL and error.filename is None:
        # Windows reports a write to a closed pipe as an invalid argument.
        return stat.S_ISFIFO(os.fstat(sys.stdout.fileno()).st_mode)
    return isinstance(error, BrokenPipeError)

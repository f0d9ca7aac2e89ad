"""Tracebacks that name their places, but refer to no local variables."""

from __future__ import annotations

from collections.abc import Iterator
from traceback import walk_tb
from types import FunctionType, TracebackType
from typing import Any

from simpul.common.exceptions.error_chain import error_chain

_FRAMES_MAX = 1000
"""The traceback of an exception object grows each time that it is raised."""


def _empty() -> Iterator[None]:
    yield


def place(module: dict[str, Any], file: str, function: str, line: int, inner: TracebackType | None) -> TracebackType:
    """An entry of a traceback. Its frame is that of an unstarted generator, which does not refer to its caller."""
    code = _empty.__code__.replace(co_filename=file, co_name=function, co_qualname=function, co_firstlineno=line)
    return TracebackType(inner, FunctionType(code, module)().gi_frame, -1, line)


def free_locals(error: BaseException | None, *, with_causes: bool = True) -> None:
    """Frees the variables of the functions that an error has passed. They often refer to the error in turn, and an idle
    worker never runs the garbage collector. `frame.clear()` would close a coroutine that has caught the error.
    """
    for linked in error_chain(error) if with_causes or error is None else (error,):
        copy = None
        for frame, line in reversed(list(walk_tb(linked.__traceback__))[-_FRAMES_MAX:]):
            copy = place(frame.f_globals, frame.f_code.co_filename, frame.f_code.co_name, max(line or 0, 0), copy)
        BaseException.with_traceback(linked, copy)

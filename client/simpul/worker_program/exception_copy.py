"""Carries an exception from a child process to its parent, which logs it if the job becomes a dead letter.

Many exceptions cannot be pickled, and no traceback can. The parent gets a stand-in with the same class name, text,
frames and causes, which is what log formatters and error trackers read. It has no local variables.
"""

from __future__ import annotations

import traceback
from typing import NamedTuple

import msgspec

from simpul.common.exceptions.tracebacks import place
from simpul.queue.failure import encodable, text_of

_FRAMES_MAX = 100
_DEPTH_MAX = 5
_MEMBERS_MAX = 5
"""Of an exception group."""
_TEXT_CHARS_MAX = 10_000


class _Frame(NamedTuple):
    module: str
    file: str
    function: str
    line: int


class ExceptionCopy(msgspec.Struct, omit_defaults=True):
    module: str
    name: str
    text: str
    frames: list[_Frame]
    members: list[ExceptionCopy] = []
    cause: ExceptionCopy | None = None
    context: ExceptionCopy | None = None

    @classmethod
    def of(cls, error: BaseException, depth: int = _DEPTH_MAX) -> ExceptionCopy:
        frames = [
            _Frame(_text(frame.f_globals.get("__name__")), _text(frame.f_code.co_filename), frame.f_code.co_name, line)
            for frame, line in traceback.walk_tb(error.__traceback__)
            if line is not None and line >= 0
        ]
        copy = cls(_text(type(error).__module__), type(error).__qualname__, _text(error), frames[-_FRAMES_MAX:])
        if depth == 0:
            return copy
        if isinstance(error, BaseExceptionGroup):
            copy.text = _text(error.message)
            copy.members = [cls.of(member, depth - 1) for member in error.exceptions[:_MEMBERS_MAX]]
        if error.__cause__ is not None:
            copy.cause = cls.of(error.__cause__, depth - 1)
        elif error.__context__ is not None and not error.__suppress_context__:
            copy.context = cls.of(error.__context__, depth - 1)
        return copy

    def rebuilt(self) -> Exception:
        members = [member.rebuilt() for member in self.members]
        kind = type(self.name, (ExceptionGroup if members else Exception,), {"__module__": self.module})
        error: Exception = kind(self.text, members) if members else kind(self.text)
        for module, file, function, line in reversed(self.frames):
            error.__traceback__ = place({"__name__": module}, file, function, line, error.__traceback__)
        if self.cause is not None:
            error.__cause__ = self.cause.rebuilt()
        if self.context is not None:
            error.__context__ = self.context.rebuilt()
        return error


def _text(value: object) -> str:
    return encodable(text_of(value)[:_TEXT_CHARS_MAX])

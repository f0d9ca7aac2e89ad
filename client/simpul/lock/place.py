"""Where in a program a lock is taken."""

from __future__ import annotations

from types import FrameType

import msgspec

from simpul.lock.owner import Owner

Block = tuple[int, int]
"""The addresses of a frame and of its code. A reference to the frame would keep an abandoned generator from being
closed. Another frame may get the address of one that has ended, and the code distinguishes most of these."""


def block_of(frame: FrameType) -> Block:
    return id(frame), id(frame.f_code)


class Place(msgspec.Struct, frozen=True):
    """Where a lock is taken."""

    caller: str
    """The name of the thread, greenlet or task."""
    owner: Owner
    """The caller in its context of `contextvars`. Frameworks make a new context for each request."""
    task: str
    """The name of the task, or of the caller outside of any. A blocking client may be used in several tasks."""
    job: FrameType | None
    """The running job of a ThreadPoolExecutor, which makes no new context."""
    generator: Block | None
    """The generator that takes the lock."""

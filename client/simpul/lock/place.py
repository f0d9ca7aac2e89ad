"""Describes where in a program a lock is taken, so that `reentry` can decide which code runs under the hold."""

from __future__ import annotations

from types import FrameType

import msgspec

from simpul.lock.owner import Owner

Block = tuple[int, int]
"""Identifies a stack frame by the ids of the frame and of its code object.

A reference to the frame would keep an abandoned generator from being closed. Python may reuse the id of a finished
frame, and the id of the code tells most such frames apart.
"""


def block_of(frame: FrameType) -> Block:
    return id(frame), id(frame.f_code)


class Place(msgspec.Struct, frozen=True):
    """Where a lock is taken."""

    caller: str
    """The name of the thread, greenlet or task."""
    owner: Owner
    """The caller's generated owner name. A thread has one for each `contextvars` context (see owner.py)."""
    task: str
    """The name of the asyncio task, or else of the caller. Several tasks may use a blocking client in one thread."""
    job: FrameType | None
    """The frame of the running ThreadPoolExecutor job, if any. The jobs of one pool thread share their context."""
    generator: Block | None
    """The frame of the generator that takes the lock, if any."""

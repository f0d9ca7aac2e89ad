"""Tracks the holds that a lock object got with `acquire()`, and decides which of them a `release()` ends.

A caller normally releases its own hold. A caller without a hold releases the object's only hold, because frameworks may
acquire in one thread and release in another. But a `release()` in the `finally` of code that did not get the lock, or
has lost it, must not end somebody else's hold.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Generic
from weakref import WeakSet, ref

from simpul.lock import branch_holds, lock_calls
from simpul.lock.blocks import AnyHold

_LOST_MAX = 100
"""The most lost holds that are remembered for their `release()`, which a program may never call."""


class Caller:
    """A thread or task in one context of `contextvars`. A pool thread is a different caller for each request."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.holds: branch_holds.Holds | None = None
        """In a job: the list through which the caller's branch sees the hold of its last `acquire()`."""


_caller: ContextVar[Caller | None] = ContextVar("simpul_asker", default=None)


def current_caller(name: str) -> Caller:
    """Return the Caller for the current context. `name` is the name of the running thread or task."""
    caller = _caller.get()
    if caller is None or caller.name != name:
        caller = Caller(name)
        _caller.set(caller)
    if lock_calls.of_current_job.get() is not None:
        caller.holds = branch_holds.begin_acquire()
    return caller


class Acquired(Generic[AnyHold]):
    def __init__(self) -> None:
        self._holds: dict[AnyHold, set[str]] = {}
        """The holds, oldest first, each with the names of the threads or tasks that acquired it."""
        self._without_hold: WeakSet[Caller] = WeakSet()
        """Callers whose last `acquire()` has given them no hold."""
        self._former_holders: WeakSet[Caller] = WeakSet()

    def begin_acquire(self, caller: Caller) -> None:
        """Mark the caller as having no hold until `add` is called.

        This also forgets the oldest lost holds, and the holds that were inherited from a parent process.
        """
        self._without_hold.add(caller)
        lost = [held for held in self._unreleased() if not held.left]
        for held in [*self._holds]:
            if held._is_of_parent or held in lost[:-_LOST_MAX]:
                self._holds.pop(held, None)

    def add(self, held: AnyHold, caller: Caller, runner: str) -> None:
        """Record a granted hold. `runner` names the task that ran the acquire, which `wait_for` may have created."""
        for earlier in [*self._holds]:
            if earlier._is_released:  # it was kept until now, in case its release had to be repeated
                self._holds.pop(earlier, None)
        self._holds[held] = {caller.name, runner}
        if caller.holds is not None:
            caller.holds.append(ref(held))
        self._former_holders.add(caller)
        self._without_hold.discard(caller)

    def to_release(self, caller: Caller, runner: str, *, has_blocks: bool) -> AnyHold | None:
        """Return the hold that this caller's `release()` ends, or None.

        `has_blocks` says whether the lock object also has open `with` blocks. Their holds end only with those blocks.
        """
        holds = self._unreleased()
        for held in reversed(holds):
            if self._holds.get(held, set()) & {caller.name, runner} or held._is_of_parent:
                return held
        if caller in self._without_hold:
            self._without_hold.discard(caller)
            return None
        if not holds:
            # A failed release is repeated only if there is no unreleased hold. Otherwise this call may be the only
            # `release()` that the unreleased hold gets, and without it the hold would be renewed forever.
            return next((held for held in reversed([*self._holds]) if held._may_repeat_release), None)
        # A lost hold is released before a live one. If this call was meant for the live hold, the `release()` for the
        # lost hold is still to come, and will end the live one.
        lost = next((held for held in holds if not held.left), None)
        if lost or len(holds) > 1 or has_blocks:
            return lost
        if caller in self._former_holders:
            # This may be a second `release()` by mistake, so the holder is notified. The hold still ends, because a
            # correct program looks the same if it passes holds between pool threads.
            holds[0]._on_foreign_release()
        return holds[0]

    def _unreleased(self) -> list[AnyHold]:
        return [held for held in [*self._holds] if not held._is_released]

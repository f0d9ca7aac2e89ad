"""The holds that a lock object got with `acquire()`, and which of them its `release()` ends.

A caller ends its own hold. One that has none ends the only hold there is, because frameworks run the two halves of a
piece of work in different threads. But the `finally` of work that did not get the lock, or lost it, must not end the
hold of other work.
"""

from __future__ import annotations

import logging
from contextvars import ContextVar
from typing import Generic
from weakref import WeakSet

from simpul.lock.blocks import AnyHold

_LOST_MAX = 100
"""How many lost holds wait for their `release()`. A program may let all its holds expire."""
_log = logging.getLogger("simpul")


class Caller:
    """A thread or task in one context of `contextvars`. A pool thread is a different caller for each request."""

    def __init__(self, name: str) -> None:
        self.name = name


_caller: ContextVar[Caller | None] = ContextVar("simpul_asker", default=None)


def current_caller(name: str) -> Caller:
    """The caller, which has this name as a thread or task."""
    caller = _caller.get()
    if caller is None or caller.name != name:
        caller = Caller(name)
        _caller.set(caller)
    return caller


class Acquired(Generic[AnyHold]):
    def __init__(self) -> None:
        self._holds: dict[AnyHold, set[str]] = {}
        """The latest last, with the names of their callers."""
        self._without_hold: WeakSet[Caller] = WeakSet()
        """Callers whose last `acquire()` has given them no hold."""
        self._former_holders: WeakSet[Caller] = WeakSet()
        self._has_warned = False

    def begin_acquire(self, caller: Caller) -> None:
        """Counts the caller as without a hold until `add`. Forgets the oldest lost holds, and a parent process's."""
        self._without_hold.add(caller)
        lost = [held for held in self._unreleased() if not held.left]
        for held in [*self._holds]:
            if held._is_of_parent or held in lost[:-_LOST_MAX]:
                self._holds.pop(held, None)

    def add(self, held: AnyHold, caller: Caller, runner: str) -> None:
        """Records a granted hold. `runner` names the task that has acquired it for the caller."""
        for earlier in [*self._holds]:
            if earlier._is_released:  # kept until now, because its release may need a repeat
                self._holds.pop(earlier, None)
        self._holds[held] = {caller.name, runner}
        self._former_holders.add(caller)
        self._without_hold.discard(caller)

    def to_release(self, caller: Caller, runner: str, *, has_blocks: bool) -> AnyHold | None:
        """The hold that this caller's `release()` ends, if any.

        `has_blocks`: whether the lock object also has holds of `with` blocks. Only their ends release those.
        """
        holds = self._unreleased()
        for held in reversed(holds):
            if self._holds.get(held, set()) & {caller.name, runner} or held._is_of_parent:
                return held
        if caller in self._without_hold:
            self._without_hold.discard(caller)
            return None
        if not holds:
            # A failed release is repeated only if no hold is open. Otherwise the repeat could use up the only
            # `release()` of the open hold, which would then be renewed forever.
            return next((held for held in reversed([*self._holds]) if held._may_repeat_release), None)
        # A lost hold comes first. If this call was meant for the current hold, the `release()` for the lost hold is
        # still to come, and ends the current one.
        lost = next((held for held in holds if not held.left), None)
        if lost or len(holds) > 1 or has_blocks:
            return lost
        if caller in self._former_holders:
            self._report_second_release(holds[0])
        return holds[0]

    def _report_second_release(self, held: AnyHold) -> None:
        """A hand-over between pool threads looks the same, so the hold still ends."""
        held._on_foreign_release()
        if not self._has_warned:
            self._has_warned = True
            _log.warning(
                "%s: release() ends the hold of %s, because its caller's own hold has already ended. If that was a "
                "second release, the other's work is now unprotected. Use `held = lock.acquire()` and "
                "`held.release()`, which ends only that hold. This is logged once.",
                " and ".join(held.names),
                held.owner,
            )

    def _unreleased(self) -> list[AnyHold]:
        return [held for held in [*self._holds] if not held._is_released]

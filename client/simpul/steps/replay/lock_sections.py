"""Finds a second step under one exclusive hold of a lock.

A retry between the two takes a new hold, and replays the first step as if nobody had held the lock meanwhile. So the
second step would write what the first has read under the old hold.
"""

from __future__ import annotations

from weakref import WeakKeyDictionary

from simpul.lock.branch_holds import Granted, holds_of_branch
from simpul.steps.lifecycle.activities import Activity


class LockSections:
    def __init__(self) -> None:
        self._called = WeakKeyDictionary[Granted, dict[str, set[str]]]()
        """For each hold, the steps that were called under it, each with the names of the steps around it."""

    def on_step(self, step: Activity, *, is_replayed: bool) -> str | None:
        """Returns the reason for which the step must not run, if there is one."""
        for held in holds_of_branch():
            called = self._called.setdefault(held, {})
            called[step.name] = {outer.name for outer in step.parents}
            if not is_replayed and held.mode == "exclusive" and (other := _other_step(step.name, called.copy())):
                return (
                    f"the steps {other!r} and {step.name!r} run under one hold of the lock {held.names[0]!r}, which a "
                    "retry would release between them. Give the jobs an ordering key in place of the lock, or do the "
                    f"work under the lock in a single step, although this job then repeats the work of {other!r}"
                )
        return None


def _other_step(name: str, called: dict[str, set[str]]) -> str | None:
    """A step and one inside it count as one, because a retry runs the outer function again."""
    others = (other for other, around in called.items() if name not in around and other not in called[name])
    return next((other for other in others if other != name), None)

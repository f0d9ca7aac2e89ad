"""Warns of a replay that has gone another way: the job has returned without asking for some of its stored steps."""

from __future__ import annotations

import logging
from collections.abc import Iterator

from simpul.api_types import Step
from simpul.queue.message import Attempt

_NAMES_MAX = 20
_log = logging.getLogger("simpul")


class ReplayCheck:
    """The loser of a race may have got further in an earlier run. So the check ends at the position in the journal from
    which the steps may belong to an unfinished branch.
    """

    def __init__(self) -> None:
        self._asked: set[str] = set()
        self._returned: set[str] = set()
        self._asked_before_threads: set[str] | None = None

    @property
    def has_other_threads(self) -> bool:
        return self._asked_before_threads is not None

    def on_call(self, name: str, *, in_other_thread: bool) -> None:
        if in_other_thread and self._asked_before_threads is None:
            self._asked_before_threads = self._asked.copy()
        self._asked.add(name)

    def on_return(self, name: str) -> None:
        self._returned.add(name)

    def warn_of_unasked(self, attempt: Attempt, earlier: list[Step]) -> None:
        if not (unasked := list(self._unasked(earlier))):
            return
        names = ", ".join(map(repr, unasked[:_NAMES_MAX]))
        if len(unasked) > _NAMES_MAX:
            names += f" and {len(unasked) - _NAMES_MAX} more"
        _log.warning(
            "%s has returned, but this run never asked for its stored steps %s. A deploy has renamed or removed them, "
            "or the function branches on something that is not stored. Check whether work was done twice. "
            "If you have removed a step on purpose, this ends with the old jobs, or if you keep its call with an empty "
            "function.",
            attempt,
            names,
        )

    def _before_threads(self, steps: list[Step]) -> list[Step]:
        """The steps before the last one that was asked for while the job had only one thread. A later step may belong
        to a thread that has not started yet."""
        if self._asked_before_threads is None:
            return steps
        positions = (position for position, step in enumerate(steps) if step.name in self._asked_before_threads)
        return steps[: max(positions, default=0)]

    def _unasked(self, earlier: list[Step]) -> Iterator[str]:
        for step in self._before_threads(earlier):
            if step.nested:
                continue
            if step.name not in self._asked:
                yield step.name
            elif step.name not in self._returned and step.state not in ("sleeping", "waiting"):
                return  # its branch was cancelled, or was still running when the function returned

"""Which stored calls a run has reached. A replay skips the calls inside a stored step, so it reaches them with that."""

from __future__ import annotations

from collections import defaultdict

from simpul.steps.lifecycle.activities import Activity
from simpul.steps.storage.scoped_names import has_hashed_outer, steps_around


class ReachedCalls:
    def __init__(self) -> None:
        self._called: set[str] = set()
        self._later_names: dict[str, list[str]] = defaultdict(list)
        """For an entry that a deploy has moved, the names of the calls that have taken it over."""

    def on_call(self, name: str) -> None:
        self._called.add(name)

    def on_moved(self, stored_name: str, call_name: str) -> None:
        self._later_names[stored_name].append(call_name)

    def called_names(self) -> set[str]:
        return self._called.copy()

    def names_of(self, stored_name: str) -> list[str]:
        return [stored_name, *self._later_names.get(stored_name, ())]

    def includes(self, name: str, asker: Activity) -> bool:
        """Whether the run has made this call, or called a step around it. The steps around `asker` do not count,
        because they are running, and so skip nothing. A name with a hash hides its steps, and counts as reached.
        """
        running = {step.name for step in asker.parents}
        pending, seen = [name], set[str]()
        while pending:
            name = pending.pop()
            if name in seen or name in running:
                continue
            if name in self._called or has_hashed_outer(name):
                return True
            seen.add(name)
            pending += [*steps_around(name), *self._later_names.get(name, ())]
        return False

    def includes_step_around(self, name: str, asker: Activity) -> bool:
        return has_hashed_outer(name) or any(self.includes(step, asker) for step in steps_around(name))

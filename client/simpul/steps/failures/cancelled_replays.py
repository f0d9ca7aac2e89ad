"""Repeats a run in which a cancellation has kept a stored outcome from the job, and so has led it to another branch.

A replayed step is not instant: the journal must be loaded, and the event loop may be busy. So a timer around the step
can fire although an earlier run was in time. The loser of a race is cancelled in the same way, but then the job still
reaches the steps that the earlier run has stored afterwards.
"""

from __future__ import annotations

from collections.abc import Callable

from simpul.api_types import Step
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.journal import Journal
from simpul.steps.waiting.idleness import Idleness
from simpul.transport.call import Flow


class CancelledReplays:
    def __init__(self, run: Run, journal: Journal, idleness: Idleness, called: set[str]) -> None:
        self._run = run
        self._journal = journal
        self._idleness = idleness
        self._called = called
        self._cancelled: dict[str, str] = {}
        """The cancelled steps that are still to be checked, each with the name that its failure would have."""

    def on_cancelled(self, step: Activity, failure_entry: Activity) -> None:
        """The journal may not be loaded yet."""
        self._called.add(step.name)
        can_react = not self._run.has_async_function_ended and not self._run.is_leftover(step)
        if not step.parents and can_react:
            self._cancelled[step.name] = failure_entry.name

    @property
    def is_watching(self) -> bool:
        return bool(self._cancelled)

    def before(self, call: Activity, is_replayed: Callable[[Activity], bool]) -> Flow[None]:
        """Precedes every call. Raises Misfit for a new one if the job has left its branch."""
        if not self._cancelled or call.parents or is_replayed(call):
            return
        if any(map(self._withheld_outcome, self._cancelled.copy())):
            yield from self._idleness.until_quiet(call)
        if not self._run.is_leftover(call):
            self.check_branch()
        if self._run.delivery.misfit is not None:
            raise self._run.unwind(())

    def check_branch(self) -> None:
        """Postpones the job if it has left its branch. Call this when no replayed outcome is left to return."""
        for name in self._cancelled.copy():
            if (outcome := self._withheld_outcome(name)) and (skipped := self._first_skipped_after(outcome)):
                self._run.delivery.repeat_run(
                    f"the replay of step {name} was cancelled, but an earlier run has gone on to {skipped}"
                )
                break
        self._cancelled.clear()

    def _withheld_outcome(self, name: str) -> Step | None:
        """None if the step was new, or an earlier run has cancelled it, too."""
        entry_name = self._cancelled.get(name, "")
        if (failure := self._journal.failures.get(entry_name)) is None:
            return self._journal.earlier_outcome(name)
        return None if failure.is_cancellation else self._journal.earlier_steps[entry_name]

    def _first_skipped_after(self, outcome: Step) -> str | None:
        later = (step for step in self._journal.earlier_steps.values() if step.at_ms >= outcome.at_ms)
        return next((step.name for step in later if not step.nested and step.name not in self._called), None)

"""Notices that a replayed error may have missed its handler, because its class was defined after the error was rebuilt.

boto3 defines `s3.exceptions.NoSuchKey` only when an `except` clause reads it, and that clause then does not match. The
run is repeated in this process, which now has the class. If the class is defined anew in the repeated run, no replay
can match it. The job then continues only if it calls all steps that the earlier runs have stored after the failure.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from weakref import WeakKeyDictionary

from simpul.queue.message import Attempt
from simpul.steps.failures.error_copies import ErrorCopy
from simpul.steps.failures.replayed_errors import RuntimeClasses
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.journal import Journal
from simpul.steps.waiting.idleness import Idleness
from simpul.transport.call import Flow

_repeated_for: WeakKeyDictionary[Attempt, set[RuntimeClasses]] = WeakKeyDictionary()
"""The classes for which a delivery has repeated its run."""


@dataclass
class _Replayed:
    """The first replayed error with certain classes."""

    step: Activity
    entry_name: str
    loaded: set[type]
    """The classes of those names that existed when the error was rebuilt."""


class LateClasses:
    def __init__(self, run: Run, journal: Journal, idleness: Idleness, called: set[str]) -> None:
        self._run = run
        self._journal = journal
        self._idleness = idleness
        self._called = called
        self._watched: dict[tuple[RuntimeClasses, tuple[Activity, ...]], _Replayed] = {}
        """By the classes, and the steps around the failed one."""

    def on_replayed(self, step: Activity, entry_name: str, copy: ErrorCopy) -> None:
        """Call this before the error is rebuilt."""
        for classes in RuntimeClasses.in_error(copy):
            if (classes, step.parents) not in self._watched:
                self._watched[classes, step.parents] = _Replayed(step, entry_name, classes.loaded())

    @property
    def is_watching(self) -> bool:
        return bool(self._watched)

    def before(self, call: Activity, is_replayed: Callable[[Activity], bool]) -> Flow[None]:
        """Precedes every call. Raises Misfit if the job may have left its branch."""
        if not self._watched or not self._with_new_class():
            return
        self._repeat_if_possible()
        if self._run.delivery.misfit is None and not is_replayed(call):
            yield from self._idleness.until_quiet(call)
            self.check_branch()
        if self._run.delivery.misfit is not None:
            self._run.require_admitted(call, is_nested=self._run.steps.encloses(call))

    def before_send(self) -> None:
        """Raises Misfit if the run is about to be repeated, so that a wrong handler publishes nothing."""
        if not self._watched:
            return
        self._repeat_if_possible()
        if self._run.delivery.repeats_in_place:
            raise self._run.unwind(())

    def check_branch(self, inside: Activity | None = None) -> None:
        """Postpones the job if it may have left its branch, anywhere or `inside` a step whose function has ended."""
        if not self._watched:
            return
        self._repeat_if_possible()
        for classes, replayed in self._with_new_class():
            if inside is not None and inside not in replayed.step.parents:
                continue
            if self._run.delivery.misfit is None and (skipped := self._first_skipped_after(replayed)):
                self._run.delivery.await_fitting_code(
                    f"the error of step {replayed.step.name} was replayed before its class {classes} was defined, and "
                    f"the job did not go on to {skipped}. Define that class only once, as with one boto3 session for "
                    "all jobs, or catch its base class"
                )
            if self._run.delivery.misfit is not None:
                self._run.unwind(replayed.step.parents)

    def _repeat_if_possible(self) -> None:
        if self._run.emitter is not None:  # a delivery can open the job's stream only once
            return
        for classes, replayed in self._with_new_class():
            repeated_for = _repeated_for.setdefault(self._run.attempt, set())
            if classes not in repeated_for:
                repeated_for.add(classes)
                self._run.delivery.repeat_in_place(f"{classes} was defined after its error was replayed")
                self._run.unwind(replayed.step.parents)

    def _with_new_class(self) -> list[tuple[RuntimeClasses, _Replayed]]:
        watched = self._watched.copy().items()
        return [(classes, replayed) for (classes, _), replayed in watched if classes.loaded() - replayed.loaded]

    def _first_skipped_after(self, replayed: _Replayed) -> str | None:
        journal = self._journal
        expected = [journal.failures[replayed.entry_name].next]
        if not replayed.step.parents:
            names = list(journal.earlier_steps)
            later = filter(None, map(journal.earlier_outcome, names[names.index(replayed.entry_name) :]))
            expected += [step.name for step in later if not step.nested]
        return next((name for name in expected if name not in self._called), None)

"""The names of a run's calls. A name decides whether a call is new, replayed or repeated."""

from __future__ import annotations

import re
from collections.abc import Iterable

from simpul.api_types import STEPS_MAX, Step
from simpul.common.arguments.require_list import require_list
from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.queue.failure import Reject
from simpul.steps.lifecycle.activities import WAIT_FOR_ANY, Activity, enclosing_steps
from simpul.steps.replay.claims import Claims
from simpul.steps.replay.misfits import Misfits
from simpul.steps.storage.control_entries import NAME_BYTES_MAX, AnySignalEntry, parse_name
from simpul.steps.storage.entries import kind_of
from simpul.steps.storage.journal import Journal
from simpul.steps.storage.scoped_names import below

_SIGNALS_MAX = 100
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")


class Names:
    def __init__(self, journal: Journal, misfits: Misfits) -> None:
        self._journal = journal
        self._misfits = misfits
        self._used = Claims()
        self._step_numbers: set[int] = set()
        """Of the calls that have got their name. A thread of a pool may have the context of another job's step."""
        self._pending_waits: dict[str, tuple[str, list[str] | None]] = {}
        """The kind and signals of each wait that has not returned. A loop of races calls such a wait again."""
        self._repeated_sleep: str | None = None
        """Why a sleep was refused. `asyncio.wait` hides that error, and a loop around it would run without pauses."""

    def name_in_journal(self, name: str, kind: str) -> str:
        """A call inside a step is stored below that step. The step has loaded the journal already."""
        enclosing = enclosing_steps.get()
        if not enclosing or not self._journal.is_scoped or enclosing[-1].number not in self._step_numbers:
            return name
        require_name(name)
        return name if is_named_after_signals(name, kind) else below(enclosing[-1].name, name)

    def reserve(self, activity: Activity) -> Step | None:
        """Reserves a name for this run. Returns the outcome to replay, if there is one."""
        if self._repeated_sleep is not None:
            raise as_misfit(ValueError(self._repeated_sleep))
        name, kind = activity.name, activity.kind
        stored = self._journal.earlier_steps.get(name)
        if name not in self._used:
            self._require_fit(activity, stored)
        is_pending_wait = self._pending_waits.get(name) == (kind, activity.signals)
        if not is_pending_wait and not self._used.claim(name, activity.number):
            raise self.used_twice(activity)
        self._step_numbers.add(activity.number)
        if kind in ("wait", WAIT_FOR_ANY):
            self._pending_waits[name] = kind, activity.signals
        return self._journal.earlier_outcome(name)

    def used_twice(self, activity: Activity) -> Exception:
        problem = f"The step {activity.name!r} is used twice in this job. {_advice_for_loop(activity)}"
        if activity.kind == "sleep":
            self._repeated_sleep = problem
        return as_misfit(ValueError(problem))

    def release(self, step: Activity) -> None:
        """Frees the name of a call whose outcome the job has not got, so that the job may make it again."""
        self._used.release(step.name, step.number)

    def on_return(self, pause: Activity) -> None:
        self._pending_waits.pop(pause.name, None)

    def _require_fit(self, activity: Activity, stored: Step | None) -> None:
        name, kind = activity.name, activity.kind
        if stored is None and self._journal.is_full:
            full = Reject(f"step {name} did not run: a job can have {STEPS_MAX} steps. Continue the work in a new job")
            raise as_misfit(full) if self._journal.has_failures else full
        if stored is not None and (stored_kind := kind_of(stored)) != kind:
            problem = f"{name!r} is stored as a {stored_kind} of this job. Give the {kind} another name."
            self._misfits.on_entry_error(activity, ValueError(problem))
            raise ValueError(problem)


def is_named_after_signals(name: str, kind: str) -> bool:
    """Such a wait has the same name inside a step, because a node matches a signal to it by that name."""
    return kind == "wait" or (kind == WAIT_FOR_ANY and isinstance(parse_name(name), AnySignalEntry))


def signal_names(names: Iterable[str]) -> list[str]:
    """The distinct names of `wait_for_any`, sorted."""
    given = require_list("names", names)
    for name in given:
        if not isinstance(name, str):
            raise TypeError(
                f"names: {name!r} is not the name of a signal. Pass strings, as in ['approved', 'rejected']"
            )
        require_name(name)
    if not 0 < len(set(given)) <= _SIGNALS_MAX:
        raise ValueError(f"names: a job can wait for 1 to {_SIGNALS_MAX} signals, not for {len(set(given))}")
    return sorted(set(map(str.__str__, given)))  # the plain text of a subclass


def _advice_for_loop(activity: Activity) -> str:
    if activity.kind not in ("wait", WAIT_FOR_ANY):
        return "In a loop, add the item's id to the name."
    method = "wait_for_any" if activity.task is None else "await_any_signal"
    return (
        f"To wait again after a timeout, name each wait: job.{method}({activity.signals or [activity.name]}, timeout, "
        "name=f'wait {round}'). If each round has its own signal, put the round into the signal's name."
    )


def require_name(name: object) -> None:
    """A node would refuse the name only after the step has run."""
    if not isinstance(name, str):
        raise TypeError(f"{name!r} is not the name of a step: pass a string first, as in job.step('charge', charge)")
    if not 0 < len(name.encode()) <= NAME_BYTES_MAX or _CONTROL.search(name):
        raise ValueError(f"{name!r}: the name of a step has 1 to {NAME_BYTES_MAX} bytes and no control characters")

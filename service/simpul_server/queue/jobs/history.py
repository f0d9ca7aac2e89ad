"""The history of a job: the failures, reruns and signals in its journal, in time order."""

from typing import Literal

import msgspec

from simpul_server.queue.misfits import unmarked
from simpul_server.queue.steps.journal import FailedAttempt, Journal

HistoryKind = Literal["attempt", "step", "misfit", "rerun", "signal"]
"""Kind of an event in the history of a job."""


class HistoryEvent(msgspec.Struct, omit_defaults=True):
    """A failed attempt of a job or of one of its steps, a rerun, or a signal."""

    kind: HistoryKind
    """`attempt` is a failed attempt of the job, and `step` one of a step. `misfit` is a run that was postponed, without
    using an attempt, because the job did not fit its worker's code."""
    at_ms: int
    """When it happened, in milliseconds since 1970."""
    name: str | None = None
    """Name of the step or of the signal. For a rerun: the step from which it began, if any."""
    attempt: int | None = None
    """Number of the failed attempt."""
    error: str | None = None
    """Beginning of its error."""
    overcome: bool = False
    """Whether a later attempt has succeeded, or has got further."""


_RERUN_FROM_STEP = "rerun from step "


def history_of(journal: Journal, *, is_done: bool) -> list[HistoryEvent]:
    passed_steps = [step for step in journal.steps if not step.failure]
    progress_ms = max((step.at_ms for step in passed_steps), default=0)
    passed_names = {step.name for step in passed_steps}
    events = [HistoryEvent("signal", signal.at_ms, signal.name) for signal in journal.signals]
    for failed in journal.step_errors or ():
        is_overcome = failed.step in passed_names
        events.append(HistoryEvent("step", failed.at_ms, failed.step, failed.attempt, failed.error, is_overcome))
    events += (_job_event(error, is_overcome=is_done or progress_ms > error.at_ms) for error in journal.errors)
    return sorted(events, key=lambda event: event.at_ms)


def _job_event(failed: FailedAttempt, *, is_overcome: bool) -> HistoryEvent:
    error, misfit = unmarked(failed.error)
    if misfit:
        return HistoryEvent("misfit", failed.at_ms, None, None, error, is_overcome)
    if failed.attempt > 0:
        return HistoryEvent("attempt", failed.at_ms, None, failed.attempt, failed.error, is_overcome)
    has_step = failed.error.startswith(_RERUN_FROM_STEP)
    return HistoryEvent("rerun", failed.at_ms, failed.error.removeprefix(_RERUN_FROM_STEP) if has_step else None)

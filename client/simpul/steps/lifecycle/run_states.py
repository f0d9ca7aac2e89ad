"""The phase of a run, the status of its delivery, and the exceptions that unwind a function when they change."""

from __future__ import annotations

import asyncio
from enum import StrEnum, auto
from typing import Any, Literal, TypeVar

from simpul.common.exceptions.tracebacks import free_locals


class Phase(StrEnum):
    RUNNING = auto()
    """The function runs, and anybody may start a step."""
    DRAINING = auto()
    """The function or the hooks have ended. The running steps finish, and only steps inside them start."""
    IN_HOOKS = auto()
    """The hooks continue, and may start steps. Tasks and threads that the function has left behind may not."""
    ENDED = auto()


class Status(StrEnum):
    OPEN = auto()
    DECIDING = auto()
    """A request is in flight that may end the delivery. No step's function begins."""
    SUSPENDED = auto()
    """The delivery has ended: the job sleeps, waits or is postponed."""


Event = Literal["leave", "resume", "finish", "request", "suspend", "response"]
State = TypeVar("State", Phase, Status)

TRANSITIONS: dict[tuple[Phase | Status, Event], Phase | Status] = {
    (Phase.RUNNING, "leave"): Phase.DRAINING,
    (Phase.DRAINING, "leave"): Phase.DRAINING,  # again, after an interruption
    (Phase.DRAINING, "resume"): Phase.IN_HOOKS,
    (Phase.DRAINING, "finish"): Phase.ENDED,
    (Phase.IN_HOOKS, "leave"): Phase.DRAINING,
    (Status.OPEN, "request"): Status.DECIDING,
    (Status.DECIDING, "response"): Status.OPEN,
    (Status.DECIDING, "suspend"): Status.SUSPENDED,
    (Status.SUSPENDED, "response"): Status.SUSPENDED,
}


def after(state: State, event: Event) -> State:
    try:
        return TRANSITIONS[state, event]  # type: ignore[return-value] # no row leads from one kind to the other
    except KeyError:
        raise RuntimeError(f"A run that is {state} has no transition for {event!r}. This is a bug in Simpul.") from None


class Suspended(BaseException):
    """Unwinds the function of a job that sleeps, waits or is postponed. This is no `Exception`, so that the
    function's error handling lets it pass.
    """


class RunEnded(BaseException):
    """Unwinds a task or a thread that begins a step after the job's function has ended. A task group would take a
    cancellation for a normal end, and continue as if the step had run.
    """


class Misfit(Suspended, RunEnded):
    """Unwinds the function of a job that is left for a worker with other code. The running steps still finish."""


def retrieve_unwinding(task: asyncio.Task[Any]) -> None:
    """Nobody awaits a leftover task or the loser of a race, so asyncio would log its error."""
    if not task.cancelled() and isinstance(error := task.exception(), RunEnded):
        free_locals(error)

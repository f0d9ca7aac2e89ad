"""The states of a run. It has a phase, and beside that its delivery has a status."""

from __future__ import annotations

import threading
from collections.abc import Callable
from enum import StrEnum, auto
from typing import Literal, TypeVar, cast

from simpul.error import SimpulError
from simpul.steps.effects import Pending, Start, Wait, Waiters
from simpul.tasks.runtime_client import RuntimeClient
from simpul.transport.call import Flow, Result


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


class Suspension:
    """The state machine of `Status`. It lets one request at a time decide whether the delivery continues."""

    status = Status.OPEN
    store_error: SimpulError | None = None
    """The error with which a step could not be stored."""

    def __init__(self, client: RuntimeClient, lock: threading.Lock, waiters: Waiters) -> None:
        self._client = client
        self._lock = lock
        self._waiters = waiters

    def require_open(self) -> None:
        """Raises Suspended, or the error with which a step could not be stored. Otherwise a handler would take that for
        a failure of the step, and undo its work while another worker continues the job.
        """
        if self.status is Status.SUSPENDED:
            raise Suspended
        if self.store_error is not None:
            raise self.store_error.with_traceback(None)

    def until_decided(self) -> Flow[None]:
        """Waits for the response that says whether the delivery continues."""
        if self.status is Status.DECIDING:
            yield Wait(self._waiters, lambda: self.status is not Status.DECIDING)

    def exclusively(self, requests: Flow[Result], unless: Callable[[], object]) -> Flow[Result | None]:
        """Sends requests that may end the delivery. They continue if the caller is cancelled."""
        while True:
            yield from self.until_decided()
            with self._lock:
                self.require_open()
                if unless():
                    return None
                if self.status is Status.OPEN:
                    self.status = after(self.status, "request")
                    break
        response: Pending[Result] = Pending()
        yield Start(self._client, self._decide(requests, response))
        return cast(Result, (yield response))

    def _decide(self, requests: Flow[Result], response: Pending[Result]) -> Flow[None]:
        outcome: list[Result | BaseException] = []  # an error must not stay in the frame that it refers to
        try:
            outcome.append((yield from requests))
        except BaseException as error:
            outcome.append(error)
        self.status = after(self.status, "response")
        response.set(outcome.pop())
        self._waiters.notify()

    def suspend(self) -> Suspended:
        """Notes that the delivery has ended."""
        self.status = after(self.status, "suspend")
        return Suspended()

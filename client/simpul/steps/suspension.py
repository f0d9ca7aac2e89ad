"""Whether a run still has its delivery. A sleep, a wait or a postponement ends the delivery."""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import cast

from simpul.error import SimpulError
from simpul.steps.run_states import Status, after
from simpul.steps.waits import Pending, Start, Wait, Waiters
from simpul.tasks.runtime_client import RuntimeClient
from simpul.transport.call import Flow, Result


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

"""Lets concurrent callers share the attempts to send the declared settings of one topic or subscription."""

from __future__ import annotations

from copy import copy
from typing import Generic, TypeVar

from simpul.error import SimpulError
from simpul.transport.call import Flow

Lock = TypeVar("Lock")
GateKey = tuple[str, str | None, bool]
"""Topic, subscription and `fail_fast`: a call that fails fast must not wait for one that retries."""


class SettingsGate(Generic[Lock]):
    """One attempt runs at a time. Its failure is also that of all callers that were waiting when it began.

    So in an outage each caller gets the retries of a whole timeout, and waits for at most two attempts.
    """

    def __init__(self, lock: Lock) -> None:
        self.lock = lock
        self._attempts = 0
        self._last_error: SimpulError | None = None

    def join(self, send: Flow[None]) -> Flow[None]:
        """Call this before you wait for `lock`, and run the result while you hold it."""
        return self._attempt(send, self._attempts)

    def _attempt(self, send: Flow[None], attempts_at_arrival: int) -> Flow[None]:
        if self._last_error is not None and self._attempts > attempts_at_arrival:
            raise copy(self._last_error)
        self._attempts += 1
        self._last_error = None
        try:
            yield from send
        except SimpulError as error:
            self._last_error = copy(error)  # without the traceback, which would keep the caller's frames alive
            raise

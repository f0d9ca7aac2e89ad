"""Why a link carries no traffic: the error that its callers get, and the warning in the log."""

import logging
from collections import deque
from collections.abc import Callable

from simpul_server.error_registry import OutcomeUnknown, StoreLoading, StoreReadOnly, StoreUnavailable
from simpul_server.errors import SimpulError
from simpul_server.runtime import expected_outage
from simpul_server.store.connection.dial import DialError, PrimaryNotNamed

log = logging.getLogger("simpul.store")

_LOGGED_REFUSALS_MAX = 8
"""How many recent connection errors are remembered so that they are not logged again.

One is not enough, because a single cause, such as a refused TLS handshake, can give a different error at each attempt.
"""


class Outage:
    def __init__(self, address: str, timeout_s: float) -> None:
        self._timeout_s = timeout_s
        self.refusal: SimpulError = StoreUnavailable(address=address, reason="not connected yet")
        self._logged_refusals: deque[str] = deque(maxlen=_LOGGED_REFUSALS_MAX)
        self.why_no_primary: Callable[[Exception], str] = lambda _: ""
        """A function that returns why there is no primary, if that says more than the error of a failed connection."""

    def explain(self, address: str, error: Exception) -> None:
        """Turn the error of a connection into the refusal, and log it once."""
        refusal: SimpulError
        level = expected_outage.log_level()
        if isinstance(error, DialError | StoreReadOnly | TimeoutError) and (why := self.why_no_primary(error)):
            refusal = StoreUnavailable(address=address, reason=why)
        elif isinstance(error, PrimaryNotNamed):
            refusal, level = StoreUnavailable(address=address, reason=str(error)), logging.INFO
        elif isinstance(error, SimpulError) and not isinstance(error, OutcomeUnknown):
            refusal = error
        else:
            # Callers must not get OutcomeUnknown here. The lost call was one that the node made while connecting, and
            # their own requests were never sent.
            reason = error.fields["reason"] if isinstance(error, OutcomeUnknown) else str(error)
            reason = reason.rstrip(".") or f"no response within {self._timeout_s:g} s"
            refusal = StoreUnavailable(address=address, reason=reason)
        if str(refusal) not in self._logged_refusals:
            self._logged_refusals.append(str(refusal))
            log.log(level, "Redis at %s is not in use: %s", address, refusal.detail)
        self.refusal = refusal

    def on_refused_write(self, cause: SimpulError) -> None:
        """A new connection has found that Redis refuses writes, so the error of the previous one is outdated."""
        if isinstance(self.refusal, StoreUnavailable | StoreReadOnly | StoreLoading):
            self.refusal = cause

    def end(self) -> None:
        """The link is up, so the errors of the next outage are logged again."""
        self._logged_refusals.clear()
        expected_outage.end()

"""The retry policy for a request that combines lock calls. This module does no I/O.

Such a request is sent only once. It counts as the first attempt of each of its calls, which then retry by themselves.
"""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from simpul.transport.call import Call, Reply
from simpul.transport.combined_exchange import code_if_refused
from simpul.transport.retry_policy import Exchange
from simpul.transport.verdict import is_success

_NEGLIGIBLE_DELAY_S = 0.1


class AttemptFailed(Exception):
    """The request was refused, or its outcome is unknown."""


def delayed(call: Call, delay_s: float, spent_s_max: float) -> Call:
    """The call, with its deadline unchanged although it is sent this much later. The delay uses its wait, and then at
    most `spent_s_max` of its timeout: a blocked event loop must not make a healthy node look unresponsive.

    A short delay leaves its wait as it is, because nodes recognize a standby by the longest wait."""
    delay_s = min(delay_s, call.waits_s + spent_s_max)
    if call.with_wait is not None and delay_s > _NEGLIGIBLE_DELAY_S:
        waited_s = min(delay_s, call.waits_s)
        shorter = call.with_wait(call.waits_s - waited_s)
        return msgspec.structs.replace(shorter, lane=call.lane, spent_s=call.spent_s + delay_s - waited_s)
    return call.with_longer_timeout(-delay_s)


class SharedAttempt(Exchange):
    _replay: Callable[[Exchange], object] | None = None
    """Reports the failure to another exchange. None if the node has decided, or nothing was sent."""

    def on_response(self, status: int, retry_after: str | None, body: bytes) -> Reply | None:
        """Raises AttemptFailed."""
        if is_success(self.call, status, body):
            return super().on_response(status, retry_after, body)
        if code_if_refused(status, body) is None:
            self._replay = lambda exchange: exchange.on_response(status, retry_after, body)
        raise AttemptFailed

    def failed(self, reason: object, *, was_reused: bool = False, was_sent: bool = True) -> None:
        """Raises AttemptFailed."""
        self._replay = lambda exchange: exchange.failed(reason, was_reused=was_reused, was_sent=was_sent)
        raise AttemptFailed

    def interrupted(self) -> None:
        if self._node:
            self._replay = Exchange.interrupted

    def continued_by(self, call: Call, timeout_s: float) -> Exchange:
        """The exchange of a call that got no reply from this attempt. Raises the call's error if it may not retry."""
        if self._replay is None:
            call = delayed(call, self._timeout_s - self._left_s, timeout_s / 2)
            return Exchange(self._nodes, call, timeout_s, fail_fast=self._fail_fast)
        exchange = Exchange(self._nodes, call, timeout_s, fail_fast=self._fail_fast)
        exchange._began_at = self._began_at
        exchange._ends_at = self._began_at + exchange._left_s
        exchange._node = self._node
        self._replay(exchange)
        return exchange

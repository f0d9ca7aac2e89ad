"""Restores a worker's temporary subscription after it has expired, as in an outage.

An operator's unsubscribe gives the same error as an expiry, and must not be undone. So the worker tracks the earliest
time at which a node can expire the subscription. If it is gone before that time, somebody has unsubscribed.
"""

from __future__ import annotations

import logging
import math
from collections.abc import Callable
from typing import NamedTuple

from msgspec.structs import replace

from simpul.common.clock import steady_s
from simpul.error import SimpulError
from simpul.errors import SubscriptionUnknown
from simpul.queue.message import Source
from simpul.transport.call import Call
from simpul.worker.sender import Sender

_log = logging.getLogger("simpul")


class _LimitedWait(NamedTuple):
    """Builds the attempts of one fetch, none of which waits beyond `ends_at`."""

    with_wait: Callable[[float], Call]
    ends_at: float

    def attempt(self, wait_s: float) -> Call:
        """A request whose retries are limited, too. Its body has the wait that is left when it is sent."""
        request = self._shortened(wait_s)
        return replace(request, with_wait=self.attempt, amended_body=lambda: self._shortened(wait_s).body)

    def _shortened(self, wait_s: float) -> Call:
        left_s = self.ends_at - steady_s()
        return self.with_wait(max(0, min(wait_s, left_s)))


class TemporarySubscription:
    """Follows the requests of one worker. It does nothing unless the client has subscribed with `idle`."""

    def __init__(self, client: Sender, source: Source) -> None:
        self._client = client
        self._source = source
        self._safe_until = -math.inf
        """The earliest time, by `steady_s`, at which the subscription can expire."""
        self._is_expired = False
        self._is_unsubscribed = False
        """This lasts until a fetch succeeds."""

    @property
    def _idle_s(self) -> float | None:
        return self._client._declared.idle_of(self._source)

    def limit_wait(self, request: Call) -> Call:
        """Lets all attempts of a fetch wait for half of the safe time together, so that only an outage uses it up."""
        if request.with_wait is None or self._idle_s is None:
            return request
        limited = _LimitedWait(request.with_wait, ends_at=(steady_s() + self._safe_until) / 2)
        return limited.attempt(request.waits_s)

    async def restore_if_expired(self) -> None:
        """Raises SimpulError if the subscription cannot be restored yet."""
        if self._is_expired and await self._client._run(self._client._declared.resubscribe(self._source)):
            _log.warning(
                "The temporary subscription %s of %s has expired, so its worker has subscribed again. It has missed "
                "its backlog and the messages since then. To outlast such outages, raise idle=%s.",
                self._source.subscription,
                self._source.name,
                self._idle_s,
            )
        self._is_expired = False

    def on_fetched(self, sent_at: float) -> None:
        self._is_unsubscribed = False
        if (idle_s := self._idle_s) is not None:
            self._safe_until = max(self._safe_until, sent_at + idle_s)

    def on_settling(self, hidden_until: float) -> None:
        """An ack or a nack restarts the idle time. If it never arrives, its message keeps the subscription in use until
        `hidden_until`.
        """
        if (idle_s := self._idle_s) is not None:
            self._safe_until = max(self._safe_until, min(steady_s() + idle_s, hidden_until))

    def on_failed_fetch(self, error: SimpulError) -> None:
        if isinstance(error, SubscriptionUnknown):
            self._is_unsubscribed |= steady_s() < self._safe_until
            self._is_expired = not self._is_unsubscribed

    def on_failed_extension(self, error: SimpulError, hidden_until: float) -> None:
        """A subscription does not expire while one of its messages is in flight."""
        if isinstance(error, SubscriptionUnknown) and steady_s() < hidden_until:
            self._is_unsubscribed = True

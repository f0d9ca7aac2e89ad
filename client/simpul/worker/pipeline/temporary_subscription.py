"""Restores a worker's temporary subscription after an outage has outlasted its `idle` time.

An operator's unsubscribe gives the same error as an expiry, and must not be undone. So the subscription counts as
expired only after an outage of `idle`: of the worker's fetches, or of the client's other requests while a handler ran.
The node counts from the last use, which can be earlier.
"""

from __future__ import annotations

import logging
import math
from collections.abc import Callable
from http import HTTPStatus
from typing import Literal, NamedTuple

from msgspec.structs import replace

from simpul.common.clock import steady_s
from simpul.error import NoAnswer, SimpulError
from simpul.errors import SubscriptionUnknown
from simpul.queue.message import Source
from simpul.transport.call import Call
from simpul.worker.sender import Sender

_State = Literal["served", "fetching", "expired", "removed"]
"""
served:   a node has responded to the last fetch.
fetching: a fetch is in flight, or has failed in an outage.
expired:  the subscription is gone after a long outage. The next fetch restores it.
removed:  it is gone without one, so somebody has unsubscribed. This lasts until a fetch succeeds.
"""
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
    """Follows the fetches of one worker. It does nothing unless the client has subscribed with `idle`."""

    def __init__(self, client: Sender, source: Source) -> None:
        self._client = client
        self._source = source
        self._state: _State = "served"
        self._fetching_since = 0.0
        self._used_at = steady_s()
        """When the subscription was last known to exist."""

    @property
    def _idle_s(self) -> float:
        return self._client._declared.idle_of(self._source) or math.inf

    def limit_wait(self, request: Call) -> Call:
        """Lets all attempts of a fetch wait for half of `idle` together, so only an outage makes it last for `idle`."""
        idle_s = self._idle_s
        if request.with_wait is None or idle_s == math.inf:
            return request
        limited = _LimitedWait(request.with_wait, ends_at=steady_s() + idle_s / 2)
        return limited.attempt(request.waits_s)

    async def before_fetch(self) -> None:
        """Raises SimpulError if an expired subscription cannot be restored yet."""
        if self._state == "expired":
            await self._resubscribe()
            self.on_success()
        if self._state == "served":
            self._state = "fetching"
            self._fetching_since = steady_s()

    def on_success(self) -> None:
        self._state = "served"
        self._used_at = steady_s()

    def on_error(self, error: SimpulError) -> None:
        if self._state != "fetching":
            return
        if isinstance(error, SubscriptionUnknown):
            fetch_outage_s = steady_s() - self._fetching_since
            client_outage_s = self._client._nodes.longest_outage_s(ended_after=self._used_at)
            self._state = "expired" if max(fetch_outage_s, client_outage_s) >= self._idle_s else "removed"
        elif not _is_outage(error):
            self._state = "served"

    async def _resubscribe(self) -> None:
        if await self._client._run(self._client._declared.resubscribe(self._source)):
            _log.warning(
                "The temporary subscription %s of %s expired in an outage, so its worker has subscribed again. It has "
                "missed its backlog and the messages of the last %.0f s. To outlast such outages, raise idle=%g.",
                self._source.subscription,
                self._source.name,
                steady_s() - self._used_at,
                self._idle_s,
            )


def _is_outage(error: SimpulError) -> bool:
    return isinstance(error, NoAnswer) or error.status >= HTTPStatus.INTERNAL_SERVER_ERROR or error.retry != "no"

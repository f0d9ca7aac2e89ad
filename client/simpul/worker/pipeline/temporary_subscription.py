"""Restores a worker's temporary subscription after an outage has outlasted its `idle` time.

An operator's unsubscribe gives the same error as an expiry, and must not be undone. So the subscription counts as
expired only after an outage of `idle`: of the worker's fetches, or of the client's other requests while a handler ran.
The node counts from the last use, which can be earlier.
"""

from __future__ import annotations

import logging
import math
from http import HTTPStatus
from typing import Literal

from msgspec.structs import replace

from simpul.common.clock import steady_s
from simpul.error import NoAnswer, SimpulError
from simpul.errors import SubscriptionUnknown
from simpul.queue.message import Source
from simpul.transport.call import Call
from simpul.worker.sender import Sender

_State = Literal["served", "fetching", "expired", "removed"]
"""`fetching` lasts from a fetch through all that fail in an outage. `removed` lasts until a fetch succeeds."""
_log = logging.getLogger("simpul")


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
        with_wait, idle_s = request.with_wait, self._idle_s
        if with_wait is None or idle_s == math.inf:
            return request
        waits_until = steady_s() + idle_s / 2

        def left_of(wait_s: float) -> float:
            return max(0, min(wait_s, waits_until - steady_s()))

        def limited(wait_s: float) -> Call:
            attempt = with_wait(left_of(wait_s))
            return replace(attempt, with_wait=limited, amended_body=lambda: with_wait(left_of(wait_s)).body)

        return limited(request.waits_s)

    async def before_fetch(self) -> None:
        """Raises SimpulError if an expired subscription cannot be restored yet."""
        if self._state == "expired":
            await self._resubscribe()
            self.on_success()
        if self._state == "served":
            self._state, self._fetching_since = "fetching", steady_s()

    def on_success(self) -> None:
        self._state, self._used_at = "served", steady_s()

    def on_error(self, error: SimpulError) -> None:
        if self._state != "fetching":
            return
        if isinstance(error, SubscriptionUnknown):
            outage_s = max(steady_s() - self._fetching_since, self._client._nodes.longest_outage_s(self._used_at))
            self._state = "expired" if outage_s >= self._idle_s else "removed"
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

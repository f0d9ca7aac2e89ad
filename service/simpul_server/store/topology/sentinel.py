"""Finds the primary of a service through its sentinels, and subscribes to their failover notifications.

A sentinel that was cut off still names the old primary. So a majority is queried, and the response with the newest
failover (the highest config epoch) counts. This gives only an address: the server there is identified and must be
admitted like any other.

The sentinel that leads a failover names the old primary for a second or more after the others have announced the new
one. Their responses may be missing from the majority, so the announcement takes their place.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from simpul_server.runtime.clock import steady_s
from simpul_server.settings.redis_url import RedisUrl, Server, join
from simpul_server.store.connection.dial import DialError
from simpul_server.store.topology.ask_majority import survey, survey_timeouts
from simpul_server.store.topology.sentinel_health import SentinelHealth, health_of
from simpul_server.store.topology.sentinel_roster import SentinelRoster
from simpul_server.store.topology.sentinel_view import SentinelView, query_sentinel

SENTINEL_TIMEOUT_S = 0.5
"""The timeout for connecting, and again for a query. See `survey_timeouts`."""
ANNOUNCEMENT_S = 5.0
"""For how long a `+switch-master` message stands in for its sentinel's response."""


class _Announcement(NamedTuple):
    old_primary: str
    new_primary: str
    at_s: float

    def overrules(self, newest: SentinelView | None) -> bool:
        """An announcement has no epoch, so it never overrules a sentinel that has finished the newest failover."""
        is_recent = steady_s() - self.at_s < ANNOUNCEMENT_S
        return is_recent and (newest is None or (newest.is_failing_over and newest.primary == self.old_primary))


class Sentinels:
    def __init__(self, redis_url: RedisUrl, *, client_name: str, timeout_s: float) -> None:
        self._redis_url = redis_url
        self._timeouts_s = survey_timeouts(SENTINEL_TIMEOUT_S, timeout_s)
        self._query = partial(query_sentinel, service=redis_url.service, client_name=client_name)
        self._announcement: _Announcement | None = None
        self.roster = SentinelRoster(redis_url, self._switched, client_name=client_name, timeout_s=timeout_s)
        self.on_switch: Callable[[str], None] = lambda _: None
        """Gets the new address whenever a sentinel announces a failover of the service."""

    @property
    def name(self) -> str:
        """The name shown in messages before the primary is known."""
        return f"{self._redis_url.service} (sentinels {', '.join(self._redis_url.seeds)})"

    async def primary(self) -> Server:
        """The current address of the primary, according to a majority of the sentinels. Raises DialError."""
        sentinels = [self._redis_url.sentinel(address) for address in self.roster.distinct_addresses()]
        for timeout_s in self._timeouts_s:
            views, failures = await survey(sentinels, partial(self._query, timeout_s=timeout_s), timeout_s)
            newest = max(views, key=lambda view: (view.epoch, not view.is_failing_over, view.primary), default=None)
            if self._announcement and self._announcement.overrules(newest):
                return self._redis_url.server(self._announcement.new_primary)
            if newest is not None:
                return self._redis_url.server(newest.primary)
        raise DialError(f"no sentinel names the primary of {self._redis_url.service!r}: {'; '.join(failures)}")

    async def health(self, timeout_s: float | None = None) -> SentinelHealth:
        """Query every sentinel."""
        views = await self.roster.refresh(timeout_s or self._timeouts_s[0])
        return health_of(views, self.roster.contacts())

    def start(self) -> None:
        self.roster.start()

    async def stop(self) -> None:
        await self.roster.stop()

    def _switched(self, message: bytes) -> None:
        # "<service> <old host> <old port> <new host> <new port>". The name of a service contains no blanks.
        service, old_host, old_port, host, port = message.decode().split(" ")
        if service == self._redis_url.service:
            self._announcement = _Announcement(join(old_host, old_port), join(host, port), steady_s())
            self.on_switch(self._announcement.new_primary)

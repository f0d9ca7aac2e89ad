"""The sentinels that a node knows: those *listed* in REDIS_URL, and those *learned* from SENTINEL SENTINELS.

A URL may omit sentinels, or have one address for all. During a network partition it is too late to find the others,
because a sentinel that is cut off looks like one that was replaced long ago. So every node learns them in advance, and
subscribes to each. The pings of that subscription show when the sentinel last responded.

A learned address gets the password. So it is used only while that sentinel was recently seen there, by this node or by
another sentinel.
"""

import asyncio
import logging
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from functools import partial
from math import inf

from simpul_server.errors import SimpulError
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.settings.redis_url import RedisUrl, Server
from simpul_server.store.connection.dial import ADDRESS_AGE_S_MAX, DialError, Line
from simpul_server.store.connection.subscriber import Handler, Subscriber
from simpul_server.store.durability.removal_rule import SentinelContact
from simpul_server.store.durability.replica_probe import CONNECT_S
from simpul_server.store.topology.sentinel_view import SentinelView, query_sentinel

log = logging.getLogger("simpul.store")

FIRST_REFRESH_S = 1.0
"""Sentinels that start together with the node need a few seconds to find each other."""
REFRESH_S = 10.0
EXPIRED_MAX = 32
"""How many sentinels are remembered after their addresses have expired. They may only be cut off."""

Views = Mapping[str, SentinelView | None]
"""By address; None if there was no response."""


@dataclass(slots=True)
class _Entry:
    """One address of a sentinel."""

    subscriber: Subscriber
    is_listed: bool
    id: str = ""
    """Behind a load balancer, that of the sentinel that responded last."""
    seen_by_peer_s: float = -inf
    last_view_s: float = -inf
    is_subscribing: bool = False

    @property
    def last_response_s(self) -> float:
        return max(self.last_view_s, self.subscriber.last_contact_s)

    @property
    def is_usable(self) -> bool:
        """Whether it is listed, or this node has ever reached it."""
        return self.is_listed or self.last_view_s > -inf

    @property
    def is_expired(self) -> bool:
        age_s = steady_s() - max(self.seen_by_peer_s, self.last_response_s)
        return not self.is_listed and age_s > ADDRESS_AGE_S_MAX


class SentinelRoster(background.Daemon, work="learning sentinels"):
    """Queries also work without `start`."""

    def __init__(self, redis_url: RedisUrl, on_switch: Handler, *, client_name: str, timeout_s: float) -> None:
        """`on_switch` gets the `+switch-master` messages of all sentinels."""
        self._redis_url = redis_url
        self._on_switch = on_switch
        self._client_name = client_name
        self._timeout_s = timeout_s
        self._failures = FailureLog("subscribing to sentinels")
        self._entries = {seed: self._new_entry(seed) for seed in redis_url.seeds}
        self._asks_for_ids = True
        self._is_running = False

    def contacts(self) -> dict[str, SentinelContact]:
        """By address: the listed sentinels, and the learned ones that have ever responded."""
        return {
            address: SentinelContact(entry.id or address, entry.is_listed, entry.last_response_s)
            for address, entry in self._entries.items()
            if entry.is_usable
        }

    def distinct_addresses(self) -> list[str]:
        """The learned sentinels that are connected, and the listed ones that are not among them."""
        learned = {
            entry.id: address
            for address, entry in self._entries.items()
            if not entry.is_listed and entry.subscriber.is_up
        }
        listed = (seed for seed in self._redis_url.seeds if self._entries[seed].id not in learned)
        return [*listed, *learned.values()]

    async def query(self, address: str, timeout_s: float) -> SentinelView:
        """Query and identify one sentinel. Raises DialError, SimpulError or TimeoutError."""
        view = await query_sentinel(
            await self._server(address),
            self._redis_url.service,
            client_name=self._client_name,
            timeout_s=timeout_s,
            with_ids=self._asks_for_ids,
        )
        entry = self._verified_entry(address, view.id)
        if not entry.is_usable:
            log.info("learned the sentinel at %s, which REDIS_URL does not list", address)
        entry.id, entry.last_view_s = view.id, steady_s()
        self._subscribe(entry)
        return view

    async def refresh(self, timeout_s: float) -> Views:
        """Query all sentinels, and then the new ones that they name."""
        views: dict[str, SentinelView | None] = {}
        # A sentinel does not name itself, so the third round finds the one that a load balancer chose in the first.
        for _ in range(3):
            pending = [address for address in self._entries if address not in views]
            responses = await asyncio.gather(*(self._try_query(address, timeout_s) for address in pending))
            views.update(zip(pending, responses, strict=True))
            self._learn([view for view in views.values() if view])
        return views

    async def _try_query(self, address: str, timeout_s: float) -> SentinelView | None:
        try:
            return await self.query(address, timeout_s)
        except (DialError, SimpulError, TimeoutError) as error:
            log.debug("no response from the sentinel at %s: %s", address, error)
            return None

    def _learn(self, views: Collection[SentinelView]) -> None:
        if views:
            # Each refused command is an entry in the sentinel's ACL log, so it is repeated only if it would help.
            is_permitted = any(entry.id for entry in self._entries.values())
            self._asks_for_ids = is_permitted or any(view.sentinels > len(self._redis_url.seeds) for view in views)
        oldest_s = steady_s() - ADDRESS_AGE_S_MAX
        peers = [peer for view in views for peer in view.peers or () if peer.last_contact_s >= oldest_s]
        listed_ids = {entry.id for entry in self._entries.values() if entry.is_listed}
        if all(peer.id in listed_ids for peer in peers):
            return
        for peer in peers:
            if peer.address not in self._entries:
                self._entries[peer.address] = self._new_entry(peer.address)
            entry = self._entries[peer.address]
            if not entry.is_listed and peer.last_contact_s > entry.seen_by_peer_s:
                entry.id, entry.seen_by_peer_s = peer.id, peer.last_contact_s

    async def _server(self, address: str) -> Server:
        entry = self._entries.get(address)
        if entry is None or entry.is_expired:
            raise DialError(f"no sentinel was seen at {address} for {ADDRESS_AGE_S_MAX:g} s")
        return self._redis_url.sentinel(address)

    def _verified_entry(self, address: str, responding_id: str) -> _Entry:
        entry = self._entries.get(address)
        if entry and (entry.is_listed or entry.id == responding_id):
            return entry
        if entry and not responding_id:
            entry.last_view_s = -inf  # the permission was revoked, so this sentinel no longer counts
        raise DialError(f"the server at {address} did not identify itself as the announced sentinel")

    # Subscriptions

    def _new_entry(self, address: str) -> _Entry:
        is_listed = address in self._redis_url.seeds
        subscriber = Subscriber(
            partial(self._server, address),
            client_name=f"{self._client_name}-sentinel",
            timeout_s=self._timeout_s,
            on_up=lambda: None,
            validate=None if is_listed else self._validate_subscription,
            failures=self._failures,
            part=address,
        )
        subscriber.subscribe(b"+switch-master", self._on_switch)
        return _Entry(subscriber, is_listed)

    async def _validate_subscription(self, server: Server, line: Line) -> Callable[[], bool]:
        reply = await line.execute("SENTINEL", "MYID")
        self._verified_entry(server.address, reply.decode(errors="replace") if isinstance(reply, bytes) else "")
        return lambda: True

    def _subscribe(self, entry: _Entry) -> None:
        if self._is_running and not entry.is_subscribing:
            entry.is_subscribing = True
            entry.subscriber.start()

    async def _retire_expired(self) -> None:
        for entry in list(self._entries.values()):
            if entry.is_expired and entry.is_subscribing:
                await entry.subscriber.stop()
                entry.is_subscribing = False
        retired = [address for address, entry in self._entries.items() if entry.is_expired and not entry.is_subscribing]
        retired.sort(key=lambda address: self._entries[address].last_response_s)
        for address in retired[:-EXPIRED_MAX]:
            del self._entries[address]

    async def _run(self) -> None:
        self._is_running = True
        try:
            for seed in self._redis_url.seeds:
                self._subscribe(self._entries[seed])
            pause_s = FIRST_REFRESH_S
            while True:
                await self.refresh(CONNECT_S)
                await self._retire_expired()
                await asyncio.sleep(pause_s)
                pause_s = min(2 * pause_s, REFRESH_S)
        finally:
            self._is_running = False
            await asyncio.gather(*(entry.subscriber.stop() for entry in self._entries.values()))

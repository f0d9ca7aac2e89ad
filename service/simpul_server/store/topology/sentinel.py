"""Finds the primary of a service through its sentinels, and subscribes to their failover notifications.

A sentinel that was cut off still names the old primary. So a majority is queried, and the response with the newest
failover (the highest config epoch) counts. This gives only an address: the server there is identified and must be
admitted like any other.
"""

import asyncio
import logging
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from simpul_server.runtime.failure_log import FailureLog
from simpul_server.settings.redis_url import RedisUrl, Server, join
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.subscriber import Subscriber
from simpul_server.store.topology.ask_majority import survey

log = logging.getLogger("simpul.store")

SENTINEL_TIMEOUT_S = 0.5
"""The timeout for connecting, and again for a query. It is capped at the store's own timeout."""

_SWITCHED = b"+switch-master"


class _Response(NamedTuple):
    """A sentinel's response. Newer responses compare greater."""

    config_epoch: int
    is_final: bool
    """The sentinel that leads a failover has the new epoch, but names the old primary until all replicas follow."""
    address: str
    sentinels: int
    """How many sentinels it knows, including itself and those that are down."""
    quorum: int


class Quorum(NamedTuple):
    """Whether the sentinels could agree on a failover."""

    available: int
    needed: int
    unreachable: list[str]


class Sentinels:
    def __init__(self, redis_url: RedisUrl, *, client_name: str, timeout_s: float) -> None:
        self._redis_url = redis_url
        self._client_name = client_name
        self._timeout_s = min(timeout_s, SENTINEL_TIMEOUT_S)
        failures = FailureLog("subscribing to sentinels")
        self._subscribers = [
            Subscriber(
                partial(self._sentinel, seed),
                client_name=f"{client_name}-sentinel",
                timeout_s=timeout_s,
                on_up=lambda: None,
                failures=failures,
                part=seed,
            )
            for seed in redis_url.seeds
        ]
        """One for each sentinel, because the one that leads a failover announces it last."""

    @property
    def name(self) -> str:
        """The name shown in messages before the primary is known."""
        return f"{self._redis_url.service} (sentinels {', '.join(self._redis_url.seeds)})"

    async def primary(self) -> Server:
        """The current address of the primary, according to a majority of the sentinels. Raises DialError."""
        sentinels = [self._redis_url.sentinel(seed) for seed in self._redis_url.seeds]
        responses, failures = await survey(sentinels, self._query, self._timeout_s)
        if not responses:
            raise DialError(f"no sentinel names the primary of {self._redis_url.service!r}: {'; '.join(failures)}")
        return self._redis_url.server(max(responses).address)

    async def quorum(self) -> Quorum:
        """Query every sentinel of REDIS_URL. Sentinels that it does not list count as available."""
        seeds = self._redis_url.seeds
        results = await asyncio.gather(
            *(survey([self._redis_url.sentinel(seed)], self._query, self._timeout_s) for seed in seeds)
        )
        responses = [response for found, _ in results for response in found]
        unreachable = [seed for seed, (found, _) in zip(seeds, results, strict=True) if not found]
        known = max((response.sentinels for response in responses), default=len(seeds))
        # A failover needs both the configured quorum and a majority.
        needed = max(known // 2 + 1, min((response.quorum for response in responses), default=0))
        return Quorum(max(len(responses), known - len(unreachable)), needed, unreachable)

    def on_switch(self, callback: Callable[[str], None]) -> None:
        """Register a function that gets the new address after every failover of the service. Call this only before
        `start`.
        """

        def switched(message: bytes) -> None:
            # "<service> <old host> <old port> <new host> <new port>". The name of a service contains no blanks.
            service, _, _, host, port = message.decode().split(" ")
            if service == self._redis_url.service:
                callback(join(host, port))

        for subscriber in self._subscribers:
            subscriber.subscribe(_SWITCHED, switched)

    def start(self) -> None:
        for subscriber in self._subscribers:
            subscriber.start()

    async def stop(self) -> None:
        await asyncio.gather(*(subscriber.stop() for subscriber in self._subscribers))

    async def _sentinel(self, seed: str) -> Server:
        return self._redis_url.sentinel(seed)

    async def _query(self, sentinel: Server) -> _Response:
        line = await dial(sentinel, client_name=self._client_name, timeout_s=self._timeout_s)
        try:
            async with asyncio.timeout(self._timeout_s):
                flat = await line.execute("SENTINEL", "MASTER", self._redis_url.service)
            fields = dict(zip(flat[::2], flat[1::2], strict=True))
            is_final = b"failover_in_progress" not in fields[b"flags"]
            address = join(fields[b"ip"].decode(), fields[b"port"].decode())
            sentinels, quorum = int(fields.get(b"num-other-sentinels", 0)) + 1, int(fields.get(b"quorum", 0))
            return _Response(int(fields[b"config-epoch"]), is_final, address, sentinels, quorum)
        except DialError as error:
            raise DialError(f"{sentinel.address}: {error}") from error
        except (ValueError, KeyError, TypeError) as error:
            raise DialError(f"{sentinel.address} did not return a valid Sentinel reply") from error
        finally:
            line.close()

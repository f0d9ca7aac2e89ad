"""Asks servers for what `primary_rule` needs to know about them."""

import asyncio
import logging
from collections.abc import Callable
from contextlib import closing
from typing import Any

from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.dial import DialError, Line, dial
from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.link import Link
from simpul_server.store.durability.replica_probe import CONNECT_S
from simpul_server.store.fence_format import generation_of
from simpul_server.store.topology.primary_rule import Observation

log = logging.getLogger("simpul.store")

SURVEY_DIALS = 6
"""So many connections at once reach every primary behind a proxy that takes them in turns."""


class Observer:
    def __init__(
        self, link: Link, server_at: Callable[[str], Server], partition: Partition, *, client_name: str
    ) -> None:
        """`partition` is the one that gets a new fence first."""
        self._link = link
        self._server_at = server_at
        self._read_fence = ("MGET", partition.cluster, partition.fence)
        self._client_name = client_name

    async def connected(self) -> Observation:
        """The server of the link. Raises the store's errors."""
        info, stored = await self._link.execute_all([("INFO",), self._read_fence])
        if not isinstance(info, bytes):
            raise refusal(str(info), self._link.address)
        return _observation(info, stored)

    async def at_address(self, dials: int, timeout_s: float = 2 * CONNECT_S) -> list[Observation]:
        """The servers that respond to so many new connections to the address in REDIS_URL."""
        found = await asyncio.gather(*(self._dial_address(timeout_s) for _ in range(dials)))
        return [server for server in found if server is not None]

    async def at_own_address(self, address: str) -> Observation:
        """Raises DialError or SimpulError."""
        found = await self._ask(await self._link.replica_prober.dial(address))
        return found._replace(own_address=address)

    async def _dial_address(self, timeout_s: float) -> Observation | None:
        try:
            async with asyncio.timeout(timeout_s):
                server = self._server_at(self._link.address)
                return await self._ask(await dial(server, client_name=self._client_name, timeout_s=CONNECT_S))
        except (DialError, SimpulError, TimeoutError) as error:
            log.debug("no new connection to %s: %s", self._link.address, error)
            return None

    async def _ask(self, line: Line) -> Observation:
        with closing(line):
            info, stored = await line.execute_with_optional(("INFO",), [self._read_fence])
        if not isinstance(info, bytes):
            raise DialError("its reply to INFO is not that of a Redis server")
        return _observation(info, stored)


def _observation(info: bytes, stored: Any) -> Observation:
    fields = incarnation.fields_of(info)
    cluster_id, fence = stored if isinstance(stored, list) else (None, None)
    return Observation(
        incarnation.parse(info),
        incarnation.was_promoted(fields),
        (cluster_id or b"").decode("utf-8", "replace"),
        generation_of((fence or b"").decode("utf-8", "replace")),
        lacks_replicas=fields.get("min_slaves_good_slaves") == "0",
    )

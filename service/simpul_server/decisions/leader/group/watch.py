"""The leader's connections to the servers of a group, and the latest view of each.

A server that hangs must not delay the others. So each request runs in the background, and callers wait only briefly.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Coroutine
from dataclasses import dataclass, field
from math import inf
from typing import Any

from simpul_server.decisions.leader.group.core.observation import GRACE_S, Observation
from simpul_server.decisions.leader.group.core.roles import RoleChange
from simpul_server.decisions.leader.group.core.triggers import Contact
from simpul_server.decisions.leader.group.lasting_refusal import LastingRefusal
from simpul_server.runtime import background, expected_outage
from simpul_server.runtime.clock import steady_s
from simpul_server.store.durability.replica_probe import is_caused_by
from simpul_server.store.topology.group import Group
from simpul_server.store.topology.group_connection import (
    CONNECTION_ERRORS,
    TIMEOUT_S,
    CommandRefused,
    RoleConnection,
    describe_error,
)
from simpul_server.store.topology.group_view import ServerView

log = logging.getLogger("simpul.decisions")

RESPONSE_S = 0.2
"""How long a caller waits for the servers. A later response counts for the next caller."""
VIEW_VALID_S = 0.5
"""How long a view still counts while the next request has no response."""


@dataclass(slots=True)
class _Server:
    connection: RoleConnection | None = None
    request: "asyncio.Task[None] | None" = None
    view: ServerView | None = None
    """It came over `connection`, after the last role change."""
    silent_since_s: float = inf
    """When the oldest request without a response was sent."""
    error: Exception | None = None
    refusal_to_publish: LastingRefusal = field(default_factory=LastingRefusal)


class Watch:
    """Belongs to one term of one leader. Only one of its coroutines may run at a time."""

    def __init__(self, group: Group, cluster_id: str, confirm_leadership: Callable[[], Awaitable[None]]) -> None:
        self._group = group
        self._cluster_id = cluster_id
        self._confirm_leadership = confirm_leadership
        self._servers: dict[str, _Server] = {}
        self._responding: frozenset[str] = frozenset()
        """The run ids of the servers that responded to the last `refresh`."""
        self._responding_since_s = steady_s()

    def close(self) -> None:
        for address in list(self._servers):
            self._forget(address)

    def _forget(self, address: str) -> None:
        server = self._servers.pop(address)
        if server.request is not None:
            server.request.cancel()
        if server.connection is not None:
            server.connection.close()

    # What is known

    @property
    def observed(self) -> Observation:
        views = (self.contact(address).view for address in self._servers)
        ready = tuple(view for view in views if view is not None and not view.is_loading)
        group = self._group
        unlisted = tuple(address for address in group.addresses if address not in group.url.seeds)
        is_unchanged = self._responding == {view.run_id for view in ready}
        return Observation(
            group.addresses,
            ready,
            has_used_primary=group.link.connects > 0,
            unlisted_addresses=unlisted,
            is_grace_over=is_unchanged and steady_s() - self._responding_since_s >= GRACE_S,
        )

    def contact(self, address: str) -> Contact:
        server = self._servers.get(address)
        if server is None:
            return Contact(None)
        if isinstance(server.error, CommandRefused):
            return Contact(None, refuses_commands=True)
        silent_s = max(0.0, steady_s() - server.silent_since_s)
        view = server.view if silent_s < VIEW_VALID_S else None
        return Contact(view, silent_s, is_caused_by(server.error, ConnectionRefusedError))

    @property
    def refusals(self) -> tuple[str, ...]:
        """About each server that responds, but refuses a command."""
        errors = (str(server.error) for server in self._servers.values() if isinstance(server.error, CommandRefused))
        return (*errors, *filter(None, (server.refusal_to_publish.text for server in self._servers.values())))

    @property
    def other_clusters(self) -> set[str]:
        """The ids of the other clusters whose leaders were connected to a server before this one."""
        return {cluster_id for connection in self._open_connections() for cluster_id in connection.other_clusters}

    def disconnections(self) -> list[Awaitable[object]]:
        """An event for each server that responds. It fires when the connection ends, as in a crash."""
        servers = self._servers.values()
        return [server.connection.is_lost.wait() for server in servers if server.connection and server.view]

    def _open_connections(self) -> list[RoleConnection]:
        connections = (server.connection for server in self._servers.values() if server.connection)
        return [connection for connection in connections if not connection.is_lost.is_set()]

    # Requests

    async def refresh(self) -> None:
        """Asks each server that has no request in flight for its state."""
        for address in self._servers.keys() - set(self._group.addresses):
            self._forget(address)
        requests = []
        for address in self._group.addresses:
            server = self._servers.setdefault(address, _Server())
            if server.request is None or server.request.done():
                requests.append(self._start(address, self._read(address, server)))
        await _wait_briefly(requests)
        responding = frozenset(view.run_id for view in self.observed.views)
        if responding != self._responding:
            self._responding, self._responding_since_s = responding, steady_s()

    async def refresh_patiently(self) -> None:
        """The same, but waits longer for servers that have neither responded nor failed yet, as after an election."""
        await self.refresh()
        unknown = (server for server in self._servers.values() if server.view is None and server.error is None)
        if requests := [server.request for server in unknown if server.request is not None]:
            await asyncio.wait(requests, timeout=TIMEOUT_S)
            await self.refresh()

    async def change_roles(self, changes: Collection[RoleChange]) -> None:
        """Call this with no `await` since the views were read. Each command then reaches the process that was judged,
        because it takes the connection of the view."""
        requests = []
        for view, follows in changes:
            server = self._servers[view.address]
            assert server.connection is not None  # noqa: S101 - the view came over it
            if server.request is not None:
                server.request.cancel()  # its view would be from before the change
            server.view = None
            requests.append(self._start(view.address, _change_role(server.connection, follows)))
        await _wait_briefly(requests)

    async def publish_owner(self, primary: ServerView, in_sync: str) -> None:
        server = self._servers[primary.address]
        if server.connection is not None and (server.request is None or server.request.done()):
            await _wait_briefly([self._start(primary.address, _publish(server, server.connection, in_sync))])

    def _start(self, address: str, request: Coroutine[Any, Any, ServerView]) -> "asyncio.Task[None]":
        server = self._servers[address]
        server.silent_since_s = min(server.silent_since_s, steady_s())
        server.request = background.finite(_record(address, server, request), f"watching Redis at {address}")
        server.request.add_done_callback(lambda _: request.close())  # it was never awaited if it was cancelled early
        return server.request

    async def _read(self, address: str, server: _Server) -> ServerView:
        if server.connection is None or server.connection.is_lost.is_set():
            server.view = None
            server.connection = RoleConnection(self._group.url, address, self._group.partition, self._cluster_id)
            await server.connection.take_control(
                self._confirm_leadership, lambda: [connection.name for connection in self._open_connections()]
            )
        return await server.connection.view()


async def _change_role(connection: RoleConnection, follows: str) -> ServerView:
    await connection.replicate(follows)
    return await connection.view()


async def _publish(server: _Server, connection: RoleConnection, in_sync: str) -> ServerView:
    server.refusal_to_publish.record(await connection.publish_owner(in_sync))
    return await connection.view()


async def _record(address: str, server: _Server, request: Awaitable[ServerView]) -> None:
    try:
        server.view = await request
    except CONNECTION_ERRORS as error:
        if server.connection is not None:
            server.connection.close()
        if server.error is None:
            log.log(expected_outage.log_level(), "Redis group: %s cannot be used: %s", address, describe_error(error))
        server.view, server.error = None, error
        if isinstance(error, CommandRefused):
            server.silent_since_s = inf
    else:
        if server.error is not None:
            log.info("Redis group: %s responds", address)
        server.silent_since_s, server.error = inf, None


async def _wait_briefly(requests: "Collection[asyncio.Task[None]]") -> None:
    if requests:
        await asyncio.wait(requests, timeout=RESPONSE_S)

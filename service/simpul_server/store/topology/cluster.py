"""Follows the topology of a Redis Cluster, and redirects calls that the cluster did not run.

A call that was refused with MOVED, ASK, TRYAGAIN or CLUSTERDOWN has changed nothing, so it can be sent again within the
store's timeout. While a slot moves from one primary to another, its keys move one by one. A script that needs keys on
both sides, or a key that does not exist yet, can run only after the move.
"""

import asyncio
import logging
from functools import partial
from typing import NamedTuple

from simpul_server.error_registry import StoreUnsettled
from simpul_server.keys import Partition
from simpul_server.runtime import background
from simpul_server.settings.redis_url import RedisUrl, Server, join, split
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.link import Link
from simpul_server.store.connection.redis_error_texts import explain_error
from simpul_server.store.topology.ask_majority import survey, survey_timeouts
from simpul_server.store.topology.cluster_map import View, owners, parse_view, slot_of
from simpul_server.store.topology.routes import IMPORT_LINK_KEEP_S, Routes

log = logging.getLogger("simpul.store")

REDIRECTIONS_MAX = 8
"""Maximum number of redirections in a row. A longer chain means that nodes send the call back and forth."""

NODES_QUERIED_MAX = 16
"""How many nodes are queried for the map at once. A majority of them must respond."""

QUERY_TIMEOUT_S = 0.5
"""The timeout for connecting, and again for a query. See `survey_timeouts`."""

REFRESH_EVERY_S = 0.2
"""The pause in seconds between two refreshes of the map while a primary is missing: a replica will soon take over."""

REFRESH_PAUSE_S = 0.01

PAUSE_FIRST_S = 0.005
PAUSE_MAX_S = 0.05


class Hop(NamedTuple):
    """The next destination of a call. `needs_asking` is true if that primary is still importing the slot."""

    link: Link
    needs_asking: bool


class Redirection:
    """One call that is being redirected. It is limited in time and in the number of redirections in a row."""

    def __init__(self, cluster: "Cluster", partition: Partition) -> None:
        self._cluster = cluster
        self._routes = cluster.routes
        self._partition = partition
        self._deadline = asyncio.get_running_loop().time() + cluster.timeout_s
        self._redirections = 0
        self._pause_s = PAUSE_FIRST_S

    async def next_hop(self, refused_by: Link, error: str) -> Hop | None:
        """Where to send the call after `error`; None if the error is not about routes. Raises StoreUnsettled."""
        kind, _, rest = error.partition(" ")
        if kind in ("MOVED", "ASK"):
            self._redirections += 1
            if self._redirections > REDIRECTIONS_MAX:
                raise StoreUnsettled(reason=f"{explain_error(error)}, after {REDIRECTIONS_MAX} redirections")
            address = _target(rest, refused_by)
            if kind == "ASK":
                importer = self._routes.link_to_importer(address)
                return Hop(await self._wait_until_up(importer, error), needs_asking=True)
            await self._follow_moved(refused_by, address, error)
        elif kind in ("TRYAGAIN", "CLUSTERDOWN"):
            self._redirections = 0
            if kind == "CLUSTERDOWN":
                self._cluster.request_refresh()
            await self._pause(error)
        else:
            return None
        return Hop(await self._wait_for_owner(error), needs_asking=False)

    async def _follow_moved(self, refused_by: Link, address: str, error: str) -> None:
        """Follows a MOVED. If the primary is connected already, this happens at once. Otherwise the map is read first,
        so that the new connection is admitted for all partitions of that primary."""
        self._cluster.request_refresh()
        if self._routes.has_link_to(address):
            self._routes.assign(dict.fromkeys(self._cluster.sharing_slot(self._partition), address))
            return
        while self._routes.owner_of(self._partition) is refused_by:
            await self._pause(error)

    async def _pause(self, error: str) -> None:
        self._check_deadline(error)
        await asyncio.sleep(self._pause_s)
        self._pause_s = min(self._pause_s * 2, PAUSE_MAX_S)

    async def _wait_for_owner(self, error: str) -> Link:
        while not (owner := self._routes.owner_of(self._partition)).is_up:
            await self._until_changed(error)
        return owner

    async def _wait_until_up(self, link: Link, error: str) -> Link:
        while not link.is_up:
            await self._until_changed(error)
        return link

    async def _until_changed(self, error: str) -> None:
        left_s = self._check_deadline(error)
        try:
            async with asyncio.timeout(left_s):
                await self._routes.changed()
        except TimeoutError:
            self._check_deadline(error)

    def _check_deadline(self, error: str) -> float:
        left_s = self._deadline - asyncio.get_running_loop().time()
        if left_s <= 0:
            raise StoreUnsettled(reason=explain_error(error))
        return left_s


class Cluster(background.Daemon, work="redis cluster map"):
    """Keeps the map of a cluster. It is read at the start, when a call finds it outdated, and repeatedly while a
    primary is missing.
    """

    def __init__(self, redis_url: RedisUrl, routes: Routes, *, client_name: str, timeout_s: float) -> None:
        self.routes = routes
        self._redis_url = redis_url
        self._client_name = f"{client_name}-map"
        self.timeout_s = timeout_s
        self._query_timeouts_s = survey_timeouts(QUERY_TIMEOUT_S, timeout_s)
        self._slots = {partition.number: slot_of(partition) for partition in routes.partitions}
        self._addresses = redis_url.seeds
        self._outdated = asyncio.Event()
        self._logged = ""

    def sharing_slot(self, partition: Partition) -> list[int]:
        """Numbers of the partitions in the same slot, which move together with this one."""
        slot = self._slots[partition.number]
        return [number for number, other in self._slots.items() if other == slot]

    def request_refresh(self) -> None:
        self._outdated.set()

    async def _run(self) -> None:
        while True:
            # A burst of refused calls causes only one refresh.
            await asyncio.sleep(REFRESH_PAUSE_S)
            self._outdated.clear()
            await self._read_map()
            all_up = all(self.routes.owner_of(partition).is_up for partition in self.routes.partitions)
            try:
                async with asyncio.timeout(IMPORT_LINK_KEEP_S if all_up else REFRESH_EVERY_S):
                    await self._outdated.wait()
            except TimeoutError:
                if all_up:
                    self.routes.update_table()  # closes the idle links that ASK redirections have opened
                    await self._outdated.wait()  # a call or a link reports when the map is outdated

    async def _read_map(self) -> None:
        links = [link.address for link in self.routes.links]
        queried = tuple(dict.fromkeys((*links, *self._addresses, *self._redis_url.seeds)))[:NODES_QUERIED_MAX]
        servers = [self._redis_url.server(address) for address in queried]
        for timeout_s in self._query_timeouts_s:
            ask = partial(ask_for_map, client_name=self._client_name, timeout_s=timeout_s)
            views, failures = await survey(servers, ask, timeout_s)
            if views:
                break
        if not views:
            self._report(f"no node of the cluster returned its slot map: {'; '.join(failures)}")
            return
        found = owners(self.routes.partitions, views)
        missing = sum(address is None for address in found.values())
        self._report(f"{missing} partitions are in slots that no primary serves" if missing else "")
        self._addresses = tuple(dict.fromkeys(address for report in views for address in report.addresses))
        self.routes.assign(found)

    def _report(self, problem: str) -> None:
        if problem and problem != self._logged:
            log.warning("Redis Cluster: %s", problem)
        self._logged = problem
        self.routes.set_unassigned_reason(problem or "the slot map is being read")


async def ask_for_map(server: Server, *, client_name: str, timeout_s: float) -> View:
    """The map according to one node. Raises DialError."""
    line = await dial(server, client_name=client_name, timeout_s=timeout_s)
    try:
        async with asyncio.timeout(timeout_s):
            slots, nodes = await line.execute("CLUSTER", "SLOTS"), await line.execute("CLUSTER", "NODES")
            return parse_view(server.address, slots, nodes)
    except (ValueError, IndexError, TypeError, AttributeError) as error:
        raise DialError(f"{server.address} returned no valid slot map") from error
    finally:
        line.close()


def _target(rest: str, refused_by: Link) -> str:
    """Parses `<slot> <host>:<port>`. Without a host, it means the node that replied."""
    host, _, port = rest.partition(" ")[2].rpartition(":")
    return join(host.strip("[]") or split(refused_by.address)[0], port)

"""`simpul check` for a replication group: whether each server could serve, and whether they fit together.

It has no Raft log. So the primary is the server that acts as one, and there is none before the first start.
"""

import asyncio
from collections.abc import Callable, Iterator, Mapping

from simpul_server.decisions.leader.group.core.choice import next_primary
from simpul_server.decisions.leader.group.core.no_choice import NoChoice
from simpul_server.decisions.leader.group.core.observation import Observation
from simpul_server.decisions.replicated.state import State
from simpul_server.decisions.status.replication_check import backlog_warnings, link_fault, untested_links
from simpul_server.error_registry import StoreLoading
from simpul_server.keys import Keys
from simpul_server.runtime.host_lookup import is_ip_address
from simpul_server.settings.redis_url import RedisUrl, join, split
from simpul_server.store.check import Check, Finding, Report
from simpul_server.store.connection.offers import Offers, Risk
from simpul_server.store.group_check import CheckedServer, check_server
from simpul_server.store.topology.group_connection import CONNECTION_ERRORS, describe_error
from simpul_server.store.topology.group_view import LINK_ADVICE, START_OPTION, ServerView, is_receiving_copy

_ANNOUNCE = (
    "If the nodes cannot reach that address, the replica cannot join the in-sync set. After a restart of all servers, "
    "the leader also waits for every server, and not only for those that were in sync. "
    "On each server, set replica-announce-ip and replica-announce-port to its address in REDIS_URL"
)


class GroupCheck:
    def __init__(
        self,
        url: RedisUrl,
        keys: Keys,
        of_primary: Check,
        *,
        timeout_s: float,
        replicas_min: int | None,
        risks_of: Callable[[Offers], list[Risk]],
    ) -> None:
        """`of_primary` adds the tests that only a primary can pass. `risks_of` is for the other servers."""
        self._url = url
        self._keys = keys
        self._of_primary = of_primary
        self._timeout_s = timeout_s
        self._replicas_min = replicas_min
        self._risks_of = risks_of

    async def run(self) -> Report:
        """The report has a finding for each server, and one more if they do not fit together."""
        addresses = self._url.seeds
        results = dict(zip(addresses, await asyncio.gather(*map(self._check, addresses)), strict=True))
        servers = {address: result for address, result in results.items() if isinstance(result, CheckedServer)}
        views = [server.view for server in servers.values()]
        primary = _acting_primary(views)
        findings = [
            result if isinstance(result, Finding) else await self._finding(result, primary, servers)
            for result in results.values()
        ]
        if not any(finding.fault for finding in findings) and (fault := self._fault_of_group(views)):
            findings.append(Finding(", ".join(addresses), f"{fault}."))
        return Report(
            findings,
            roles={view.address: _role_of(view) for view in views},
            warnings=[
                *_role_warnings(views, primary),
                *_address_warnings(servers, addresses),
                *backlog_warnings(servers),
            ],
            notes=[*_untested(servers, primary), *untested_links(servers)],
        )

    async def _check(self, address: str) -> CheckedServer | Finding:
        try:
            server = await check_server(self._url, address, self._keys, self._timeout_s)
        except CONNECTION_ERRORS as error:
            return self._of_primary.failed(address, error)
        return self._of_primary.failed(address, StoreLoading()) if server.view.is_loading else server

    async def _finding(
        self, server: CheckedServer, primary: ServerView | None, servers: Mapping[str, CheckedServer]
    ) -> Finding:
        view, offers = server.view, server.offers
        try:
            fault = _fault_of_server(view, primary) or await link_fault(self._url, server, servers, self._timeout_s)
        except CONNECTION_ERRORS as error:
            fault = f"its login at the other servers could not be tested ({describe_error(error)}). Check again"
        if fault:
            return Finding(view.address, f"{fault}.")
        if view is primary:
            return await self._of_primary.primary(self._url.server(view.address), self._keys.partitions[0])
        return Finding(view.address, "", view.version, risks=tuple(self._risks_of(offers)), notes=tuple(offers.notes))

    def _fault_of_group(self, views: list[ServerView]) -> str:
        replicas = len({view.run_id for view in views}) - 1
        if replicas < len(views) - 1:
            return "two of these addresses lead to the same server. Name each server once in REDIS_URL"
        if replicas < (self._replicas_min or 0):
            return (
                f"SIMPUL_IN_SYNC_MIN={self._replicas_min} is more than the group's {replicas} replicas, so writes are "
                "refused. Add servers, or lower the setting"
            )
        return "" if any(view.cluster_id for view in views) else _obstacle_to_first_choice(views)


def _obstacle_to_first_choice(views: list[ServerView]) -> str:
    """What a leader with an empty log would wait for; empty once a cluster manages the servers. If they have a
    cluster's data, its log may know more."""
    if views and not any(view.owner for view in views):
        try:
            next_primary(Observation(tuple(view.address for view in views), tuple(views)), State())
        except NoChoice as error:
            return str(error)
    return ""


def _acting_primary(views: list[ServerView]) -> ServerView | None:
    """An empty primary without replicas does not count, because the leader would not choose it."""
    primaries = (view for view in views if view.is_primary and (view.has_keys or view.active_replicas))
    return max(primaries, key=lambda view: (view.progress, view.active_replicas), default=None)


def _role_of(view: ServerView) -> str:
    if view.is_primary:
        return "primary"
    return "unassigned" if view.is_unassigned else "replica"


def _fault_of_server(view: ServerView, primary: ServerView | None) -> str:
    if view.has_sentinel:
        return "a sentinel watches it, and can undo a failover. Stop and disable every sentinel"
    if view.owner and not view.cluster_id:
        return (
            f"it belongs to the cluster {view.owner}, which has another CLUSTER_NAME or database, or was removed. "
            "Correct REDIS_URL or CLUSTER_NAME, or see docs/operate/shared-redis.md#remove-simpul"
        )
    if view.is_primary and (primary is None or view.run_id != primary.run_id):
        return (
            f"it runs as a primary, so the leader will not use it. Restart it with {START_OPTION} on its command line"
        )
    return ""


def _role_warnings(views: list[ServerView], primary: ServerView | None) -> Iterator[str]:
    if primary is not None and not primary.owner:  # afterwards only the log knows how it became one
        yield (
            f"{primary.address} is a primary that no cluster has chosen yet. If it restarts as one, it can empty "
            f"its replicas. Put {START_OPTION} on the command line of every server"
        )
    if any(view.cluster_id for view in views) and (obstacle := _obstacle_to_first_choice(views)):
        yield f"unless the Raft log shows which copy is current, the leader will choose no primary: {obstacle}"
    for view in views:
        if _role_of(view) == "replica" and not (view.is_linked or is_receiving_copy(view, views)):
            yield f"{view.address} has no link to {view.follows}. {LINK_ADVICE}"


def _address_warnings(servers: Mapping[str, CheckedServer], addresses: tuple[str, ...]) -> Iterator[str]:
    """The leader knows the members of the in-sync set by the addresses that they announce to the primary."""
    predicted = [text for address, server in servers.items() if (text := _other_announcement(address, server))]
    seen = [
        f"a replica of {address} announces {replica}, which REDIS_URL does not have"
        for address, server in servers.items()
        for replica in server.replicas
        if replica not in addresses
    ]
    if causes := predicted or seen:
        yield f"{'; '.join(causes)}. {_ANNOUNCE}"


def _other_announcement(address: str, server: CheckedServer) -> str:
    """Describes what the server announces as a replica, if its settings show that this is not `address`."""
    if server.announcement is None:
        return ""
    host, _ = split(address)
    if not server.announcement.host and not is_ip_address(host):
        return f"{address} announces its IP address as a replica"
    announced = join(server.announcement.host or host, server.announcement.port)
    return f"{address} announces {announced} as a replica" if announced != address else ""


def _untested(servers: Mapping[str, CheckedServer], primary: ServerView | None) -> Iterator[str]:
    if primary is None:
        yield (
            "no server is the primary now, so writes and the replication links are untested. Check again once the "
            "nodes run. If they do, `simpul status` says why"
        )
    seen = {replica for server in servers.values() for replica in server.replicas}
    hidden = (address for address, server in servers.items() if server.announcement is None and address not in seen)
    if named := [address for address in hidden if not is_ip_address(split(address)[0])]:
        yield f"without CONFIG GET, it is unknown whether replica-announce-ip is the host name of {', '.join(named)}"
    if assigned := [address for address, server in servers.items() if not server.view.is_unassigned]:
        yield f"only a restart shows whether {START_OPTION} is on the command line of {', '.join(assigned)}"

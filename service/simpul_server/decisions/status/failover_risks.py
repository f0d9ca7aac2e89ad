"""Whether Redis could fail over now, and which replicas lag."""

import asyncio
from collections.abc import Iterator
from typing import NamedTuple

from simpul_server.decisions.replicated.state import State
from simpul_server.decisions.status.copy_risks import replicas_to_probe
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.link import Link
from simpul_server.store.durability.replication import replication_of
from simpul_server.store.topology.cluster import Cluster
from simpul_server.store.topology.primaries import Primaries
from simpul_server.store.topology.sentinel import Sentinels
from simpul_server.store.topology.sentinel_health import SentinelHealth

TIMEOUT_S = 0.5
PROBE_WAIT_S = 0.2
"""Less than the timeout, so that a replica that the node cannot reach does not hide the others."""
SILENT_S = 3
"""A replica that has confirmed nothing for this long is slow. An idle one confirms once a second."""


class Replicas(NamedTuple):
    """The replicas of one primary."""

    primary: str
    promotable: int = 0
    """How many are online, and do not have `replica-priority 0`."""
    online: int = 0
    minimum: int = 0
    """With fewer replicas, writes are refused."""
    slow: tuple[str, ...] = ()
    """A sentence about each slow replica."""
    with_replicas: tuple[str, ...] = ()
    """The addresses of those that have replicas of their own."""


class FailoverRisks(NamedTuple):
    """Sentences for operators."""

    obstacles: list[str]
    """Why a failover is not possible, or would not restore writes."""
    slow_replicas: list[str]
    omitted_sentinels: list[str]
    chained_replicas: list[str]


async def failover_risks(primaries: Primaries, state: State, durability: str, failures: FailureLog) -> FailoverRisks:
    """A primary that does not respond is left out: that is a fault, not a risk."""
    sentinels, results = await asyncio.gather(
        _sentinel_health(primaries),
        asyncio.gather(*(_replicas_of(link, state, durability, failures) for link in dict.fromkeys(primaries.table))),
    )
    found = [replicas for replicas in results if replicas is not None]
    # A single server and a Redis Cluster without any replica are not meant to fail over, or their provider hides how.
    expects_failover = isinstance(primaries.finder, Sentinels) or (
        isinstance(primaries.finder, Cluster) and any(replicas.online for replicas in found)
    )
    of_replicas = _replica_obstacles(found) if expects_failover else ()
    of_sentinels = _sentinel_obstacles(sentinels) if sentinels else ()
    return FailoverRisks(
        obstacles=[*of_sentinels, *of_replicas],
        slow_replicas=[text for replicas in found for text in replicas.slow],
        omitted_sentinels=[sentinels.omission] if sentinels and sentinels.omission else [],
        chained_replicas=[
            f"The replica {address} of Redis at {replicas.primary} has replicas of its own. No write waits for "
            "those, so promoting one of them loses acknowledged writes."
            for replicas in found
            for address in replicas.with_replicas
        ],
    )


async def _sentinel_health(primaries: Primaries) -> SentinelHealth | None:
    return await primaries.finder.health() if isinstance(primaries.finder, Sentinels) else None


def _sentinel_obstacles(sentinels: SentinelHealth) -> list[str]:
    available, needed, unreachable, _ = sentinels
    if available >= needed:
        return []
    missing = f" No response from {', '.join(unreachable)}." if unreachable else ""
    return [f"No failover is possible: too few sentinels are available ({available}, and it needs {needed}).{missing}"]


def _replica_obstacles(found: list[Replicas]) -> Iterator[str]:
    for replicas in found:
        if not replicas.promotable:
            yield f"No failover is possible: Redis at {replicas.primary} has no replica that can be promoted."
        elif replicas.online <= replicas.minimum:
            yield (
                f"A failover of Redis at {replicas.primary} would not restore writes: the new primary would have "
                f"{replicas.online - 1} replicas, and writes need {replicas.minimum}."
            )


async def _replicas_of(link: Link, state: State, durability: str, failures: FailureLog) -> Replicas | None:
    replicas = None
    if link.is_up:
        with failures.attempt(link.address):
            async with asyncio.timeout(TIMEOUT_S):
                replicas = await _query_replicas(link, state, durability)
    return replicas


async def _query_replicas(link: Link, state: State, durability: str) -> Replicas | None:
    incarnation, offers = link.incarnation, link.offers
    if incarnation is None or offers is None:
        return None
    info = await link.execute("INFO", "replication")
    replication = replication_of(info)
    if replication is None:
        return None
    fields, in_sync = fields_of(info), state.in_sync_of(incarnation.run_id)
    backups, outside = set[str](), set[str]()
    with_replicas: tuple[str, ...] = ()
    if durability != "primary":
        addresses, replication_id = replicas_to_probe(replication, in_sync), fields.get("master_replid", "")
        probes = await link.replica_prober.probe(replication.copied, replication, replication_id, wait_s=PROBE_WAIT_S)
        backups = {address for address in addresses if probes[address].is_backup}
        with_replicas = tuple(address for address, probe in probes.items() if probe.has_replicas)
        if state.in_sync_index and offers.allows("WAIT"):  # otherwise the leader keeps no in-sync set
            outside = set(addresses) - {replica.address for replica in (in_sync.replicas if in_sync else ())}
    slow = [
        f"The replica {address} of Redis at {link.address} is {max(replication.offset - copied, 0)} bytes behind, "
        f"and last confirmed {replication.silent_s[address]} s ago."
        for address, copied in replication.copied.items()
        if address not in backups
        and (replication.silent_s[address] >= SILENT_S or (address in outside and copied < replication.offset))
    ]
    online = info.count(b",state=online,")
    if online < info.count(b",state="):
        slow.append(f"A replica of Redis at {link.address} is still receiving a full copy.")
    minimum = in_sync.minimum if in_sync else 0
    return Replicas(link.address, online - len(backups), online, minimum, tuple(slow), with_replicas)

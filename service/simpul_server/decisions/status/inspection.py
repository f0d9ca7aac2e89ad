"""The state of Redis for operators: the fence in each partition, the remaining quarantine, and settings that may lose
data.
"""

import asyncio
from collections import Counter
from typing import Any, NamedTuple

import hiredis
import msgspec

from simpul_server.decisions.node.fence import Fence
from simpul_server.decisions.replicated.accepted import is_accepted_primary
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.status.copy_risks import replicas_to_probe, risks_of
from simpul_server.decisions.status.failover_risks import PROBE_WAIT_S
from simpul_server.errors import SimpulError
from simpul_server.store.connection.error_replies import typed_error
from simpul_server.store.connection.link import Link
from simpul_server.store.connection.offers import Risk, ask_offers
from simpul_server.store.durability.replica_probe import RESPONSE_S
from simpul_server.store.durability.replication import replication_of
from simpul_server.store.topology.primaries import Primaries


class RedisView(msgspec.Struct, frozen=True):
    """One Redis primary."""

    incarnation: str
    """Version, role and identity of the server."""
    is_blessed: bool
    """Whether the cluster has accepted it."""
    partitions: int
    """How many partitions it has."""
    replicas: int
    """How many replicas are connected."""
    appendonly: str
    """The setting of Redis; `unknown` if Redis does not show it."""
    appendfsync: str
    """The setting of Redis; `unknown` if Redis does not show it."""
    maxmemory_policy: str
    """The setting of Redis; `unknown` if Redis does not show it."""
    risks: dict[str, str] = {}
    """What can go wrong on this server and what to change, by the name of the risk, the worst first."""
    in_sync: list[str] = []
    """Addresses of the replicas that have each write before it is acknowledged."""


class RedisReport(NamedTuple):
    views: dict[str, RedisView | None]
    """The primaries by address; None for one that is not connected or replies with an error."""
    warnings: list[str]
    """Sentences about the risks that SIMPUL_ACCEPT_RISKS has no name for."""


class PartitionsView(msgspec.Struct, frozen=True):
    """The state of the partitions in Redis. Partitions whose primary does not respond are left out."""

    fences: dict[str, int]
    """The number of partitions with each fence; `none` for those without a fence."""
    astray: dict[str, str]
    """Partitions whose fence differs from the one that the cluster decided on, with their fence."""
    quarantine_left_ms: int
    """Remaining time of the longest quarantine of a partition; 0 if there is none."""


class PartitionKeys(NamedTuple):
    """The data that Redis has about one partition."""

    fence: str
    """"none" if there is no fence."""
    quarantine_left_ms: int
    next_token: int
    """The counter of fencing tokens; 0 if it is missing."""
    last_version: int
    """The counter of cache versions; 0 if it is missing."""


async def read_partitions(primaries: Primaries, link: Link) -> dict[int, PartitionKeys]:
    """The data about one primary's partitions, by partition number. Raises the store's errors."""
    wanted = primaries.partitions_of(link)
    keys = (key for p in wanted for key in (p.fence, p.tokens, p.versions))
    clock, *values = await link.execute_all([("TIME",), *(("GET", key) for key in keys)])
    for reply in (clock, *values):
        if isinstance(reply, hiredis.ReplyError):
            primaries.handle_error_reply(str(reply))
            raise typed_error(str(reply), link.address)
    now_ms = int(clock[0]) * 1000 + int(clock[1]) // 1000
    texts = [_text(value) for value in values]
    return {p.number: _partition_keys(now_ms, *texts[3 * at : 3 * at + 3]) for at, p in enumerate(wanted)}


def _partition_keys(now_ms: int, fence: str, tokens: str, versions: str) -> PartitionKeys:
    """Parse the keys of a partition. In a quarantine, `tokens` is "<ends_at_ms> <counter>" (see lua/lib/tokens)."""
    ends_at, _, counter = tokens.rpartition(" ")
    return PartitionKeys(fence or "none", _number(ends_at) - now_ms, _number(counter), _number(versions))


def _number(text: str) -> int:
    return int(text) if text.isdecimal() else 0


def partitions(found: dict[int, PartitionKeys], fence: Fence) -> PartitionsView:
    return PartitionsView(
        fences=dict(Counter(keys.fence for keys in found.values())),
        astray={f"p{number:02d}": keys.fence for number, keys in found.items() if keys.fence != fence.text},
        quarantine_left_ms=max((0, *(keys.quarantine_left_ms for keys in found.values()))),
    )


async def redis(primaries: Primaries, machine: DecisionMachine, durability: str) -> RedisReport:
    """`durability` is the setting of this node."""
    links = tuple(primaries.links)  # a failover may change them meanwhile
    results = await asyncio.gather(*(_inspect(link, primaries, machine, durability) for link in links))
    report = RedisReport({}, [])
    for link, (view, risks) in zip(links, results, strict=True):
        report.views[link.address] = view
        report.warnings.extend(f"{link.address}: {risk}" for risk in risks if not risk.accepted_as)
    return report


async def _inspect(
    link: Link, primaries: Primaries, machine: DecisionMachine, durability: str
) -> tuple[RedisView | None, list[Risk]]:
    incarnation = link.incarnation
    if incarnation is None:
        return None, []
    try:
        info = await link.execute("INFO")
        if not isinstance(info, bytes):
            return None, []
        offers = await ask_offers(link.execute, info, link.offers.untested if link.offers else {})
    except SimpulError:
        return None, []
    if link.offers:
        offers = offers.limited_to(link.offers)
    in_sync = machine.state.in_sync_of(incarnation.run_id)
    replication, probes = replication_of(info), {}
    if replication and replication.copied:
        # A slow probe is worth the longer wait only if the log does not explain the state of its replica.
        wait_s = RESPONSE_S if durability != "primary" and replicas_to_probe(replication, in_sync) else PROBE_WAIT_S
        replication_id = offers.info.get("master_replid", "")
        probes = await link.replica_prober.probe(replication.copied, replication, replication_id, wait_s=wait_s)
    has_electors, is_group = not primaries.has_one_address, primaries.group is not None
    risks = risks_of(offers, replication, in_sync, durability, probes, has_electors=has_electors, is_group=is_group)
    view = RedisView(
        incarnation=str(incarnation),
        is_blessed=is_accepted_primary(incarnation, machine.state.primaries),
        partitions=len(primaries.partitions_of(link)),
        replicas=offers.replicas,
        appendonly=offers.appendonly,
        appendfsync=offers.appendfsync,
        maxmemory_policy=offers.maxmemory_policy,
        risks={risk.name: str(risk) for risk in risks},
        in_sync=[replica.address for replica in in_sync.replicas] if in_sync else [],
    )
    return view, risks


def _text(value: Any) -> str:
    return value.decode("utf-8", "replace") if isinstance(value, bytes) else ""


def warnings(report: RedisReport, machine: DecisionMachine) -> list[str]:
    """Warnings about settings that may cause a loss of data or locks, as sentences."""
    found = list(report.warnings)
    if not machine.setting("quarantine"):
        found.append("quarantine is off: after a loss of data two clients can hold one lock at a time")
    return found

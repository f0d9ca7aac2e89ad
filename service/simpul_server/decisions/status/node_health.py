"""Whether locks, queues and caches work on this node. The result comes from the same checks that decide about
requests.
"""

import asyncio
from functools import partial
from typing import NamedTuple

from simpul_server.decisions.authority import Authority
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.status import inspection
from simpul_server.decisions.status.inspection import PartitionKeys, PartitionsView
from simpul_server.error_registry import (
    ClockAhead,
    FenceMissing,
    LocksHeldBack,
    NoDelegation,
    OutcomeUnknown,
    StoreOutOfMemory,
)
from simpul_server.errors import SimpulError
from simpul_server.keys import COUNTER_BITS, PARTITIONS
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.throttled_call import ThrottledCall
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries

REDIS_TIMEOUT_S = 0.5
"""How many seconds to wait for Redis."""
REPAIR_S = 0.5
"""How many seconds to wait for the repair of a lost counter. A longer wait could make a readiness probe time out."""
LEADERLESS_S = 3.0
"""A node whose reports got no response for this many seconds has no leader."""
PROBED_EVERY_S = 0.025
"""The minimum interval between two checks for readiness probes."""


class NodeHealth(NamedTuple):
    """The errors with which requests are refused at present; None where requests work."""

    store: SimpulError | None
    """For everything that needs Redis: queues, caches and locks."""
    store_partitions: int
    """How many partitions this affects."""
    locks: SimpulError | None
    """For new locks: `store`, or a problem that affects only locks."""
    storing: SimpulError | None
    """For new messages, cache values and schedules: `store`, or a lack of memory in Redis."""
    storing_partitions: int
    """How many partitions this affects."""
    caches: SimpulError | None
    """A problem that affects only caches."""
    partitions: PartitionsView
    is_stranded: bool = False
    """Whether Redis refuses all writes while no leader responds. This node is then probably cut off together with a
    primary that has been replaced, and the other nodes work."""

    @property
    def is_useless(self) -> bool:
        """Whether no request that needs Redis can be served, because no partition has the fence that this node
        uses.
        """
        return len(self.partitions.astray) == PARTITIONS


class _Probe(NamedTuple):
    """The state of one primary: the error with which it refuses requests, if any, and its data about its partitions."""

    refusal: SimpulError | None
    partitions: int
    keys: dict[int, PartitionKeys]
    lost_tokens: tuple[int, ...] = ()
    """The partitions whose counter of fencing tokens is missing or went back. They grant no locks."""
    lost_versions: tuple[int, ...] = ()
    """The partitions whose counter of cache versions is lost. They store no values."""
    lack_of_memory: SimpulError | None = None
    """Refuses only new data. Short leases, consumers and reads work even above `maxmemory`."""


class ProbedHealth:
    """The check for readiness probes. They need no authentication, so concurrent ones share one check."""

    def __init__(self, primaries: Primaries, authority: Authority) -> None:
        self._throttled = ThrottledCall(partial(check, primaries, authority), PROBED_EVERY_S)

    async def check(self) -> NodeHealth:
        return await self._throttled.result()


async def check(primaries: Primaries, authority: Authority) -> NodeHealth:
    """Probe Redis now, without modifying it."""
    probes, shown = await _probe_all(primaries, authority)
    astray = _astray(shown)
    damaged = [*astray, *(number for probe in probes for number in (*probe.lost_tokens, *probe.lost_versions))]
    if damaged and await _ask_for_repair(authority, damaged, None if astray else REPAIR_S):
        probes, shown = await _probe_all(primaries, authority)
    refusals = [(probe.refusal, probe.partitions) for probe in probes if probe.refusal is not None and probe.partitions]
    if unfenced := _refusal_for_lost(authority, _astray(shown)):
        refusals.append((unfenced, len(shown.astray)))
    store, concerned = max(refusals, key=lambda refusal: refusal[1], default=(None, 0))
    full = [probe.lack_of_memory for probe in probes if probe.lack_of_memory for _ in range(probe.partitions)]
    storing, concerned_of_storing = (store, concerned) if store or not full else (full[0], len(full))
    locks = store or _refusal_of_locks(authority, probes, shown)
    caches = _refusal_for_lost(authority, [number for probe in probes for number in probe.lost_versions])
    is_stranded = concerned == PARTITIONS and steady_s() - authority.delegation.last_contact_s > LEADERLESS_S
    return NodeHealth(store, concerned, locks, storing, concerned_of_storing, caches, shown, is_stranded)


def _astray(shown: PartitionsView) -> list[int]:
    return [int(name.removeprefix("p")) for name in shown.astray]


async def _ask_for_repair(authority: Authority, partitions: list[int], within_s: float | None) -> bool:
    """Ask the leader to repair a wrong fence or a lost counter. Returns whether to probe Redis again.

    A refused request does the same and is then sent again. So a repaired partition counts as working.
    """
    repairable = (number for number in partitions if authority.fence.refusal_of(number) is None)
    try:
        async with asyncio.timeout(within_s):
            return await authority.fence.resolve_mismatch(None, next(repairable, partitions[0]))
    except TimeoutError:
        return False


async def _probe_all(primaries: Primaries, authority: Authority) -> tuple[list[_Probe], PartitionsView]:
    probes = await asyncio.gather(*(_probe(link, primaries, authority) for link in dict.fromkeys(primaries.table)))
    found = {number: keys for probe in probes for number, keys in probe.keys.items()}
    return probes, inspection.partitions(found, authority.fence)


async def _probe(link: Link, primaries: Primaries, authority: Authority) -> _Probe:
    partitions = primaries.partitions_of(link)
    keys: dict[int, PartitionKeys] = {}
    refusal = link.barrier.refusal if link.barrier else None
    lack_of_memory = link.memory.refusal
    if not link.is_up:
        return _Probe(link.refusal, len(partitions), keys)
    # These are captured before Redis is read, because a token that is issued in between is higher than the counter.
    generation = authority.fence.generation
    floors = {p.number: authority.fence.tokens.floor(p, generation) for p in partitions}
    try:
        async with asyncio.timeout(REDIS_TIMEOUT_S):
            keys = await inspection.read_partitions(primaries, link)
            if partitions:
                await authority.fence_scripts.try_write(link, partitions[0], authority.fence.text)
    except Refused as refused:
        if isinstance(refused.error, StoreOutOfMemory):
            lack_of_memory = refused.error
        else:
            refusal = refused.error
    except SimpulError as error:
        refusal = error
    except TimeoutError:
        refusal = OutcomeUnknown(reason=f"Redis did not respond within {REDIS_TIMEOUT_S:g} s")
    first_version = generation << COUNTER_BITS
    lost_tokens = tuple(number for number, found in keys.items() if found.next_token <= floors.get(number, 0))
    lost_versions = tuple(number for number, found in keys.items() if found.last_version < first_version)
    return _Probe(refusal, len(partitions), keys, lost_tokens, lost_versions, lack_of_memory)


def _refusal_of_locks(authority: Authority, probes: list[_Probe], shown: PartitionsView) -> SimpulError | None:
    try:
        authority.delegation.check()
    except NoDelegation as error:
        return error
    if lost := _refusal_for_lost(authority, [number for probe in probes for number in probe.lost_tokens]):
        return lost
    if ahead := authority.fence.trusted_time.refusing_partition():
        return ClockAhead(partition=ahead.number)
    return LocksHeldBack(left_ms=shown.quarantine_left_ms) if shown.quarantine_left_ms > 0 else None


def _refusal_for_lost(authority: Authority, partitions: list[int]) -> SimpulError | None:
    if not partitions:
        return None
    return authority.fence.refusal_of(min(partitions)) or FenceMissing(partition=min(partitions))

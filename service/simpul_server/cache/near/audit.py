"""Checks this node's copies against Redis: how many of the copies that may be served are overwritten, and for how long
they could still be served.

The audit shares only the clock with `freshness`. It does not use its findings to renew or repair copies, so it does not
influence what it measures. Only a copy that breaks the bound is dropped. The audit asks only for versions, with the
script that also compares suspect copies.

Redis does not record when a copy was overwritten. The audit only knows that it happened before the reply that reports
it. From that reply on, it follows the copy until it is gone. The time for which the copy could still be served is
therefore the least time for which it was stale. If it can be served for longer than the bound after that reply, the
bound is broken, whatever the reason. Redis is asked once more first, because it may have gone back to that version.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import Sequence
from itertools import islice
from typing import Annotated, NamedTuple

import msgspec
from msgspec import Meta

from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.cache.near.anti_entropy import FIND_STALE
from simpul_server.cache.near.near_cache import Entry, NearCache
from simpul_server.keys import Keys, Partition
from simpul_server.limits import AUDIT_DEFAULT, AUDIT_MAX
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.histogram import LatencyHistogram
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.cache")

EVERY_S = 1.0
FIRST_CHECK_S = 0.001
BACKOFF_FACTOR = 1.25
"""Factor by which each pause between two checks of an overwritten copy grows. The measured time is therefore accurate
to a quarter."""


class AuditRequest(msgspec.Struct, forbid_unknown_fields=True):
    """How thorough the audit is."""

    sample: Annotated[int, Meta(ge=1, le=AUDIT_MAX)] = AUDIT_DEFAULT
    """Largest number of copies to check."""


class CacheAudit(msgspec.Struct):
    """Result of checking a node's copies against Redis."""

    entries: int
    """Number of copies that the node holds."""
    sampled: int
    """Number of copies that were checked. They are drawn at random, without those that could not be served at that
    moment."""
    stale: int
    """Number of checked copies that were overwritten in Redis."""
    oldest_stale_ms: int
    """Longest time, in milliseconds, for which such a copy could still be served after Redis reported it as
    overwritten."""
    broken: int
    """Number of copies that could be served for longer than `bound_ms` after that. This should always be 0."""
    bound_ms: int
    """Longest time, in milliseconds, for which a copy may be served after its value was overwritten:
    `SIMPUL_NEAR_STALE_MS`."""


class _Stale(NamedTuple):
    """An overwritten copy: how long it could be served after Redis reported it, and whether that breaks the bound."""

    for_s: float
    is_broken: bool


class _SampleResult(NamedTuple):
    sampled: int
    stale: Sequence[_Stale]


class Auditor(background.Daemon, work="near cache audit"):
    """Audits the near cache. `per_s` is the number of copies checked per second in the background, always in one
    partition at a time. 0 turns this off."""

    def __init__(self, scripts: Scripts, keys: Keys, near: NearCache, *, per_s: int) -> None:
        self._scripts = scripts
        self._partitions = keys.partitions
        self._near = near
        self._per_s = per_s
        self._lock = asyncio.Lock()
        self.sampled = 0
        self.stale = 0
        self.broken = 0
        self.ages = LatencyHistogram()
        self._failures = FailureLog("auditing the near cache")

    def start(self) -> None:
        if self._per_s:
            super().start()

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(background.until_beat_s(EVERY_S))
            with self._failures.attempt():
                await self.step()

    async def step(self) -> None:
        """Check a few copies of one partition in use, if there is one. Raises store errors."""
        good_until, now = self._near.freshness.good_until, steady_s()
        weights = [size * (good > now) for size, good in zip(self._near.sizes(), good_until, strict=True)]
        if any(weights):
            (partition,) = system_calls.rng.choices(self._partitions, weights)
            await self._check_sample(partition, self._per_s)

    async def audit(self, limit: int) -> CacheAudit:
        """Check up to `limit` copies, drawn from all partitions. Only one audit runs at a time.

        It takes one round trip, or up to the bound if something is stale. Raises store errors.
        """
        async with self._lock:
            sizes = self._near.sizes()
            held = sum(sizes)
            drawn = system_calls.rng.sample(range(len(sizes)), min(limit, held), counts=sizes) if held else []
            results = await asyncio.gather(
                *(self._check_sample(self._partitions[number], share) for number, share in Counter(drawn).items())
            )
        stale = [copy for result in results for copy in result.stale]
        return CacheAudit(
            entries=held,
            sampled=sum(result.sampled for result in results),
            stale=len(stale),
            oldest_stale_ms=round(1000 * max((copy.for_s for copy in stale), default=0.0)),
            broken=sum(copy.is_broken for copy in stale),
            bound_ms=round(1000 * self._near.freshness.bound_s),
        )

    async def _check_sample(self, partition: Partition, limit: int) -> _SampleResult:
        copies = self._draw(partition.number, limit)
        if not copies:
            return _SampleResult(0, ())
        current = await self._are_current(partition, copies)
        replied_at = steady_s()
        overwritten = [entry for entry, same in zip(copies.items(), current, strict=True) if not same]
        stale = await asyncio.gather(*(self._follow(partition, key, entry, replied_at) for key, entry in overwritten))
        self.sampled += len(copies)
        self.stale += len(stale)
        for copy in stale:
            self.ages.observe(copy.for_s)
            self.broken += copy.is_broken
        return _SampleResult(len(copies), stale)

    def _draw(self, number: int, limit: int) -> dict[bytes, Entry]:
        """Copies of the partition drawn at random, without those that may not be served now."""
        keys, copies = self._near.keys_of(number), {}
        positions = sorted(system_calls.rng.sample(range(len(keys)), min(limit, len(keys))))
        walk, at = iter(keys), 0
        for position in positions:
            key = next(islice(walk, position - at, None))
            at = position + 1
            entry = self._near.servable(key)
            if entry is not None:
                copies[key] = entry
        return copies

    async def _are_current(self, partition: Partition, copies: dict[bytes, Entry]) -> Sequence[int]:
        """For each copy, 1 if it is the latest version, otherwise 0."""
        known = [entry.version for entry in copies.values()]
        reply = await self._scripts.call(FIND_STALE, partition, keys=[*copies], items=known)
        is_current: Sequence[int] = reply.is_current
        return is_current

    async def _follow(self, partition: Partition, key: bytes, copy: Entry, replied_at: float) -> _Stale:
        """Follow an overwritten copy until it is gone, or until the bound has passed since Redis reported it."""
        near, bound_s = self._near, self._near.freshness.bound_s
        served_s, pause_s = 0.0, FIRST_CHECK_S
        while True:
            held, elapsed_s = near.held(key), steady_s() - replied_at
            if held is None or held.version != copy.version:
                return _Stale(served_s, is_broken=False)
            if near.servable(key) is not None:
                served_s = elapsed_s
            if elapsed_s > bound_s:
                break
            # A copy that may no longer be served is checked again too, because it must not become valid again.
            await asyncio.sleep(min(pause_s, bound_s - elapsed_s + FIRST_CHECK_S))
            pause_s *= BACKOFF_FACTOR
        if served_s <= bound_s or (await self._are_current(partition, {key: copy}))[0]:
            return _Stale(min(served_s, bound_s), is_broken=False)
        near.drop_stale(key, copy.version)
        log.warning(
            "a copy of version %d in partition %d could be served %.0f ms after Redis reported it as overwritten; "
            "the bound is %.0f ms, so the copy was dropped",
            copy.version,
            partition.number,
            1000 * served_s,
            1000 * bound_s,
        )
        return _Stale(served_s, is_broken=True)


@read(
    "/caches/audit",
    name="auditCache",
    needs=(Need("cluster:read"),),
    example=CacheAudit(entries=1_200, sampled=100, stale=0, oldest_stale_ms=0, broken=0, bound_ms=1_000),
)
async def audit(auditor: Auditor, request: AuditRequest) -> CacheAudit:
    """Check copies in this node's near cache against Redis now."""
    return await auditor.audit(request.sample)

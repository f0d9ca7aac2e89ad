"""Use of this node by the keys of each tenant, and their quotas."""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from typing import Protocol, get_args

from prometheus_client.core import Metric

from simpul_server.api.caller import WaitKind
from simpul_server.api.quotas.request_pace import RequestPace
from simpul_server.api.quotas.upkeep import PaceKind
from simpul_server.error_registry import QuotaExceeded
from simpul_server.runtime.prometheus_helpers import counter, gauge

UPKEEP_PER_S_MIN = 1_000
UPKEEP_PER_REQUEST = 10
"""Upkeep requests and emits (see `upkeep`) each have their own, much higher rate limit, so that a flood cannot starve
other tenants."""


class Quota(Protocol):
    """The limits of a tenant on each node; 0 for none."""

    @property
    def requests_per_s(self) -> int: ...

    @property
    def parked_max(self) -> int: ...


class Waiter(Protocol):
    """The caller of a request that may have to wait for admission."""

    @property
    def is_abandoned(self) -> bool: ...

    async def wait_for_admission(self, admission: Awaitable[object]) -> None: ...


class _Admission:
    """One request in the rate limiter of its tenant."""

    _is_refused = _is_decided = False
    _wake: Callable[[], None] | None = None

    def __init__(self, waiter: Waiter) -> None:
        self._waiter = waiter

    @property
    def is_abandoned(self) -> bool:
        return self._waiter.is_abandoned

    def begin(self) -> None:
        self._is_decided = True
        if self._wake is not None:
            self._wake()

    def refuse(self) -> None:
        self._is_refused = True
        self.begin()

    async def is_refused(self) -> bool:
        """Wait for the decision."""
        if not self._is_decided:
            decided = asyncio.Event()
            self._wake = decided.set
            await self._waiter.wait_for_admission(decided.wait())
        return self._is_refused


class TenantUse:
    def __init__(self, tenant: str, quota: Quota | None) -> None:
        self.tenant = tenant
        self._paces: dict[PaceKind, RequestPace] = {kind: RequestPace() for kind in get_args(PaceKind)}
        self.parked = Counter[WaitKind]()
        self._refused_to_wait = 0
        self.change(quota)

    def change(self, quota: Quota | None) -> None:
        """Apply a quota, which may be a new one."""
        self.requests_per_s = quota.requests_per_s if quota else 0
        """Requests that the tenant may send per second; 0 for no limit."""
        self._parked_max = quota.parked_max if quota else 0
        for kind, pace in self._paces.items():
            pace.change(self._limit_per_s(kind))

    def _limit_per_s(self, kind: PaceKind) -> int:
        if kind == "quota" or not self.requests_per_s:
            return self.requests_per_s
        return max(UPKEEP_PER_S_MIN, UPKEEP_PER_REQUEST * self.requests_per_s)

    @property
    def refused(self) -> int:
        """Number of requests beyond a quota."""
        return sum(pace.refused for pace in self._paces.values()) + self._refused_to_wait

    def admit(self, waiter: Waiter, kind: PaceKind) -> Awaitable[None] | None:
        """What a request must await under a quota of requests; None if it may begin now. Awaiting raises QuotaExceeded
        or CallerGone.
        """
        admission = _Admission(waiter)
        if self._paces[kind].allows(admission):
            return None
        return self._wait(admission, kind)

    async def _wait(self, admission: _Admission, kind: PaceKind) -> None:
        if await admission.is_refused() and self.requests_per_s:  # the quota may have ended in the meantime
            limit = self._limit_per_s(kind)
            raise QuotaExceeded(tenant=self.tenant, limit=limit, what="requests a second on each node")

    def may_park(self, kind: WaitKind) -> bool:
        return not self._parked_max or self.parked[kind] < self._parked_max

    @contextmanager
    def track_parked(self, kind: WaitKind) -> Iterator[None]:
        """Count a request that waits. Raises QuotaExceeded."""
        if not self.may_park(kind):
            self._refused_to_wait += 1
            raise QuotaExceeded(tenant=self.tenant, limit=self._parked_max, what=f"{kind} that wait on each node")
        self.parked[kind] += 1
        try:
            yield
        finally:
            self.parked[kind] -= 1


class Quotas:
    def __init__(self, quota_of: Callable[[str], Quota | None]) -> None:
        self._quota_of = quota_of
        self._uses: dict[str, TenantUse] = {}

    def refresh(self) -> None:
        """Apply the quotas again, because they may have changed."""
        for use in self._uses.values():
            use.change(self._quota_of(use.tenant))

    def of(self, tenant: str) -> TenantUse:
        use = self._uses.get(tenant)
        if use is None:
            use = self._uses[tenant] = TenantUse(tenant, self._quota_of(tenant))
        return use

    def metrics(self) -> Iterator[Metric]:
        uses = list(self._uses.items())
        parked, refused = [], []
        for name, use in uses:
            parked.append(((name,), use.parked["requests"]))
            refused.append(((name,), use.refused))
        yield gauge("simpul_tenant_parked", "Requests of a tenant that wait.", ("tenant",), parked)
        yield counter("simpul_tenant_refused", "Requests beyond a quota of their tenant.", ("tenant",), refused)

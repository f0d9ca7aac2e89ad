"""Whether this node may grant leases now, and of what length.

Suppose that a node is cut off, and Redis then loses its data. The leader cannot ask that node which locks it has
granted, and must wait until all its leases have ended. Two limits let it know when that is:

* A node grants leases only during its *delegation*: for `delegation_ms` after it sent the last acknowledged report.
* It grants no lease that is longer than the length that it has *announced* in the log.

So after that report, all its leases end within the delegation plus the announced length, whatever happens to the node.
"""

import asyncio
from collections import Counter

from simpul_server.decisions.recovery.announcement import LeaseAnnouncement
from simpul_server.decisions.recovery.leases import DRIFT_FACTOR, Leases
from simpul_server.error_registry import LeaseNotCovered, NoDelegation
from simpul_server.errors import SimpulError
from simpul_server.limits import LEASE_MS_MAX
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s

_STEPS_MS = (60_000, 10 * 60_000, 60 * 60_000, LEASE_MS_MAX)
"""The lengths that are announced. There are only a few, because each announcement is a decision of the cluster. After
a loss of data, a silent node with a longer one keeps locks from being granted for longer."""
LEADERLESS_START_S = 5.0
"""How long a starting node that knows no leader stays unready, so that /readyz returns 503. Afterwards it serves the
requests that need no leader, those of queues and caches."""
START_WITH_LEADER_S = 30.0
"""The same for a node that follows a leader. Its first delegation needs a write to its disk, which may be slow. With
less, a restarted node with a slow disk would get traffic while it refuses locks."""
GRANT_GRACE_S = 2.0
"""How long an announcement is kept after a request has waited for it. Its lease is recorded only when Redis replies."""
_ANNOUNCED_AT_MOST = 2
"""How often a length is announced. A second attempt is needed if a shorter announcement was decided first."""


class Delegation:
    def __init__(self, announcement: LeaseAnnouncement, leases: Leases, *, usual_ms: int) -> None:
        """`usual_ms`: the length that is announced permanently. Longer ones are announced only while such a lease
        runs.
        """
        self._announcement = announcement
        self._leases = leases
        self._usual_ms = usual_ms
        self._steps_ms = (usual_ms, *_STEPS_MS)
        self.last_contact_s = self._started_at = steady_s()
        """Time when the last report was sent that a leader acknowledged."""
        self.has_caught_up = False
        """Whether this process has applied all that was decided before it started."""
        self._was_extended = False
        self._lowering: asyncio.Task[None] | None = None
        self._wanted: Counter[int] = Counter()
        """How many requests wait for the announcement of each length. No shorter one is proposed meanwhile."""
        self._grace_ends_at = 0.0
        self.ends_at = 0.0
        """The time, by simpul_server.runtime.clock, after which nothing is granted."""
        self._refusal: SimpulError | None = None
        """Why there will be no further delegation: this node was removed from the cluster."""

    def extend(self, sent_at: float, delegation_ms: int) -> None:
        """Extend the delegation after a leader has acknowledged the report sent at `sent_at`, and this node has
        applied that leader's decisions."""
        self.has_caught_up = True
        self.last_contact_s = max(self.last_contact_s, sent_at)
        self._was_extended = self._was_extended or delegation_ms > 0
        self.ends_at = max(self.ends_at, sent_at + delegation_ms / 1000)

    def covers(self, ttl_ms: int) -> bool:
        """Whether a lease of this length may be granted now. If not, call `obtain`."""
        return steady_s() <= self.ends_at and ttl_ms <= self._announcement.lease_ms

    async def obtain(self, ttl_ms: int) -> None:
        """Announce leases of this length if the present announcement is shorter. Raises LeaseNotCovered or
        NoDelegation.
        """
        self.check()
        step_ms = next((step_ms for step_ms in self._steps_ms if step_ms >= ttl_ms), LEASE_MS_MAX)
        self._wanted[step_ms] += 1
        try:
            for _ in range(_ANNOUNCED_AT_MOST):
                if ttl_ms > self._announcement.lease_ms:
                    # One announcement must serve all waiting requests, because each replaces the one before.
                    longest_ms = max(length_ms for length_ms, requests in self._wanted.items() if requests)
                    await self._announcement.replace(longest_ms)
        finally:
            self._wanted[step_ms] -= 1
            self._grace_ends_at = steady_s() + GRANT_GRACE_S
        if ttl_ms > self._announcement.lease_ms:
            reason = "no leader decided it in time"
            raise LeaseNotCovered(ttl_ms=ttl_ms, cap_ms=self._announcement.lease_ms, reason=reason)
        self.check()

    def check(self) -> None:
        """Raises NoDelegation if this node may not grant leases now, or NodeRemoved if it never will."""
        now = steady_s()
        if now > self.ends_at:
            if self._refusal is not None:
                raise self._refusal.with_traceback(None)
            raise NoDelegation(silent_ms=round((now - self.last_contact_s) * 1000))

    def left_s(self) -> float:
        """How many seconds this node may still grant locks without a response from a leader."""
        return max(0.0, self.ends_at - steady_s())

    def lower_if_due(self) -> None:
        """Announce the usual length again when no lease of this node needs a longer one, so that the leader need
        not wait as long if this node crashes.

        This happens only while the delegation is valid. Without one, the node normally has no contact with the leader,
        and could not change its announcement anyway.
        """
        if steady_s() < self._grace_ends_at:
            return
        is_registered = self._announcement.is_possible
        is_high = is_registered and self._announcement.decided.lease_ms > self._usual_ms
        is_in_flight = any(self._wanted.values()) or (self._lowering is not None and not self._lowering.done())
        if is_high and not is_in_flight and self.left_s() > 0 and self._leases.left_ms() <= self._covered_ms():
            self._lowering = background.finite(self._announcement.replace(self._usual_ms), "announcing shorter leases")

    def _covered_ms(self) -> float:
        """How long a leader waits for a lease of the usual length, including the allowance for clock drift."""
        return self._usual_ms * DRIFT_FACTOR

    # The start of the node, and its removal

    def close(self, refusal: SimpulError | None) -> None:
        """Refuse leases with this error once the delegation has ended. None: the node is a member again, and waits for
        its first delegation as after a start.
        """
        if refusal is None and self._refusal is not None:
            self.start_waiting()
        self._refusal = refusal

    def start_waiting(self) -> None:
        """Start the wait for the first delegation. Time before the node can send reports must not count."""
        self._started_at, self._was_extended = steady_s(), False

    def is_awaited(self, *, has_leader: bool) -> bool:
        """Whether the node has just started and will probably be allowed to grant leases soon. It should not count as
        ready yet, because requests would be refused.
        """
        limit_s = START_WITH_LEADER_S if has_leader else LEADERLESS_START_S
        return not self._was_extended and steady_s() < self._started_at + limit_s

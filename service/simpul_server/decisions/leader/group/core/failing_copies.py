"""Which replicas must pause between their attempts to get a full copy. No data depends on this.

A replica that cannot store its copy, as on a full disk, asks for the next one at once, and each costs the primary a
fork. So the leader unassigns it for a while.

Redis does not count the attempts of a replica. The primary counts only the copies that it has begun for all of them.
"""

from collections.abc import Collection
from dataclasses import dataclass
from math import inf

from simpul_server.decisions.leader.group.core.eligibility import minimum_of
from simpul_server.decisions.leader.group.core.roles import chosen_view
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import ServerView, is_receiving_copy

FIRST_PAUSE_S = 2.0
PAUSE_S_MAX = 60.0
NEEDED_PAUSE_S_MAX = 5.0
"""The longest pause while the primary has too few other replicas for writes."""
ATTEMPTS_MAX = 2
"""How many copies may begin for each replica that waits for one. So a single failure causes no pause. Nor do the
failures of another replica, because a healthy one gets its data from the primary's next fork."""


@dataclass(slots=True)
class _Attempts:
    """Those of one process, since it last had a link to the primary."""

    run_id: str
    copies: int = 0
    """How many the primary has begun since the last pause, while this replica has received nothing."""
    received_bytes: int = 0
    was_recipient: bool = False
    pause_s: float = 0.0
    paused_at_s: float = -inf


class FailingCopies:
    def __init__(self) -> None:
        self._attempts: dict[str, _Attempts] = {}
        """By address."""
        self._primary: ServerView | None = None
        """Its previous view."""

    @property
    def addresses(self) -> tuple[str, ...]:
        """The replicas that have had a pause, and no link since."""
        return tuple(address for address, attempts in self._attempts.items() if attempts.pause_s)

    def observe(self, views: Collection[ServerView], state: State, now_s: float) -> None:
        """Call this in each pass. A pause begins only just after a copy has failed, and never while data arrives."""
        for view in views:
            attempts = self._attempts.get(view.address)
            if attempts is not None and (view.run_id != attempts.run_id or view.is_linked or view.is_primary):
                del self._attempts[view.address]
        primary = chosen_view(views, state)
        if primary is None or not primary.is_primary:
            return
        before, self._primary = self._primary, primary
        begun = primary.full_copies - before.full_copies if before and before.run_id == primary.run_id else 0
        waiting = [view for view in views if view.follows == primary.address and not view.is_linked]
        for view in waiting:
            attempts = self._attempts.setdefault(view.address, _Attempts(view.run_id))
            is_running = view.received_bytes > 0 and view.received_bytes >= attempts.received_bytes
            attempts.received_bytes = view.received_bytes
            attempts.was_recipient |= is_receiving_copy(view, views)
            if is_running or not (begun and attempts.was_recipient):
                continue
            attempts.copies += begun
            if attempts.copies > ATTEMPTS_MAX * len(waiting):
                pause_s = min(2 * attempts.pause_s or FIRST_PAUSE_S, PAUSE_S_MAX)
                self._attempts[view.address] = _Attempts(view.run_id, pause_s=pause_s, paused_at_s=now_s)

    def paused(self, views: Collection[ServerView], state: State, now_s: float) -> set[str]:
        """The addresses of the servers that must be unassigned now."""
        working = sum(view.is_linked and not view.has_disk_failed for view in views)
        limit_s = NEEDED_PAUSE_S_MAX if working < minimum_of(state) else inf
        return {
            address
            for address, attempts in self._attempts.items()
            if now_s < attempts.paused_at_s + min(attempts.pause_s, limit_s)
        }

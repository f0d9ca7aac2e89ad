"""Judges the reports of nodes that reach another Redis than the leader. No I/O except for the clock.

After every restart and failover, the reports disagree for a moment. Only a disagreement that lasts is evidence.
"""

from collections.abc import Callable, Collection
from math import inf
from typing import NamedTuple

from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node.reports import Lineage, Report
from simpul_server.decisions.replicated.state import State
from simpul_server.raft.messages import NodeId
from simpul_server.store.connection.incarnation import UNKNOWN

FOLLOW_S = 2.0
"""How many seconds the leader has to reach a new primary itself, after another node has reported it."""
WARN_AFTER_S = 5.0
REMEMBER_S = 3.0
"""A node reconnects to a Redis that is not accepted every few seconds, so single reports do not name it."""
NOTICE_S = 1.0
"""How many seconds after a report a node may need to notice that its Redis had already ended."""


class _Contact(NamedTuple):
    """A node's connection to one Redis process, with the times of the first and the last report of it."""

    lineage: Lineage
    first_at: float
    last_at: float


def _is_accepted(run_id: str, state: State) -> bool:
    return any(primary.run_id == run_id for primary in state.primaries)


class Disagreement:
    def __init__(self, leader: NodeId, statuses: NodeStatuses, clock: Callable[[], float]) -> None:
        self._leader = leader
        self._statuses = statuses
        self._clock = clock
        self._contacts: dict[NodeId, dict[str, _Contact]] = {}
        """By node and run id."""
        self._disputed_at = self._objected_at = inf

    def reset(self) -> None:
        self._contacts.clear()
        self.end_dispute()

    def record(self, report: Report) -> None:
        now, before = self._clock(), self._contacts_of(report.node)
        is_reconnecting = len(report.run_ids) < len(report.redis)
        contacts = dict(before) if is_reconnecting else {}
        for run_id in report.run_ids:
            first_at = before[run_id].first_at if run_id in before else now
            contacts[run_id] = _Contact(report.lineages.get(run_id, Lineage()), first_at, now)
        self._contacts[report.node] = contacts

    # The other nodes reach a Redis that the leader does not

    def at_new_primary(self, state: State) -> list[NodeId]:
        """The nodes that reach a promoted replica of an accepted primary which the leader does not reach, if they are
        most of the live nodes. Once that replica is accepted, it counts only if the leader is at its old primary."""
        accepted_data, live = self._accepted_replication_ids(state), self._statuses.live(state)
        own_data = {contact.lineage.current_id for contact in self._contacts_of(self._leader).values()} - {"", UNKNOWN}
        for run_id, contacts in self._unreached(state).items():
            earlier_data = own_data if _is_accepted(run_id, state) else accepted_data
            continues_data = any(contact.lineage.earlier_id in earlier_data for contact in contacts.values())
            lasted_s = self._clock() - min(contact.first_at for contact in contacts.values())
            if continues_data and lasted_s >= FOLLOW_S and 2 * len(contacts) > len(live):
                return list(contacts)
        return []

    def at_unaccepted_redis(self, state: State) -> set[NodeId]:
        """The nodes that keep reporting a Redis which is neither accepted nor reached by the leader."""
        return {
            node
            for run_id, contacts in self._unreached(state).items()
            if not _is_accepted(run_id, state)
            for node, contact in contacts.items()
            if contact.last_at - contact.first_at >= WARN_AFTER_S
        }

    def _contacts_of(self, node: NodeId) -> dict[str, _Contact]:
        since = self._clock() - REMEMBER_S
        return {run_id: contact for run_id, contact in self._contacts.get(node, {}).items() if contact.last_at >= since}

    def _unreached(self, state: State) -> dict[str, dict[NodeId, _Contact]]:
        """The contacts of live nodes with the Redis processes that the leader does not reach, by run id."""
        own = self._contacts_of(self._leader)
        by_run_id: dict[str, dict[NodeId, _Contact]] = {}
        for node in self._statuses.live(state):
            for run_id, contact in self._contacts_of(node).items():
                if run_id not in own:
                    by_run_id.setdefault(run_id, {})[node] = contact
        return by_run_id

    def _accepted_replication_ids(self, state: State) -> set[str]:
        """A primary gets a new id when its first replica connects, so the log may have an outdated one."""
        own = self._contacts_of(self._leader)
        logged = {primary.replication_id for primary in state.primaries}
        current = {own[primary.run_id].lineage.current_id for primary in state.primaries if primary.run_id in own}
        return (logged | current) - {"", UNKNOWN}

    # The leader reaches a Redis that is not accepted

    def note_objections(self, nodes: Collection[NodeId]) -> None:
        """Note the nodes whose last reports name an accepted Redis in place of the leader's."""
        now = self._clock()
        self._disputed_at = min(self._disputed_at, now)
        if any(self._statuses.latest[node].at > self._disputed_at for node in nodes):
            self._objected_at = min(self._objected_at, now)
        else:
            self._objected_at = inf

    def end_dispute(self) -> None:
        self._disputed_at = self._objected_at = inf

    @property
    def is_dispute_confirmed(self) -> bool:
        """Whether a node has reported the accepted Redis since the leader found another one, and stands by that."""
        return self._clock() - self._objected_at >= NOTICE_S

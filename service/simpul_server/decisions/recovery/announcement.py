"""The longest lease that this node may grant, which it announces to the others.

While the node is silent, the others assume that a lease of this length may run. So a longer lease is granted only after
its announcement is decided, and not while a shorter announcement may still be decided.

Each proposal names the announcement that it replaces, by its index in the log, and has no effect unless that is still
the latest. So a node can cancel a proposal that has timed out:

    the node proposes                    result                 it may then grant
    replace entry 40 with 60 s           times out              60 s, although entry 40 says 10 minutes
    replace entry 40 with 10 minutes     decided as entry 41    10 minutes, even if the first proposal still arrives
"""

from collections.abc import Coroutine
from typing import Any

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.replicated.commands import AnnounceLongestLease
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Cover
from simpul_server.errors import SimpulError

ANNOUNCE_TIMEOUT_S = 2.0


class LeaseAnnouncement:
    def __init__(self, me: str, machine: DecisionMachine, decisions: Decisions) -> None:
        self.node = me
        self._machine = machine
        self._decisions = decisions
        self._proposed = Cover(0, -1)
        """The shortest length that was proposed to replace an announcement, and the index of that announcement."""
        self.lease_ms = 0
        """The longest lease that the others take into account, now and later. Every grant checks it."""
        self._count()
        machine.on_change(self._count)

    @property
    def decided(self) -> Cover:
        return self._machine.state.cover(self.node)

    @property
    def is_possible(self) -> bool:
        """Whether this node can announce anything: it must be registered."""
        return self.node in self._machine.state.nodes

    def _count(self) -> None:
        """Updates `lease_ms`. A proposal may still be decided after its proposer gave up, as long as the announcement
        that it replaces is the latest one."""
        decided, proposed = self.decided, self._proposed
        replaces_latest = proposed.index == decided.index
        self.lease_ms = min(decided.lease_ms, proposed.lease_ms) if replaces_latest else decided.lease_ms

    def invalidate(self) -> None:
        """Allow no lease until a new announcement is decided."""
        self._proposed = Cover(0, self.decided.index)
        self._count()

    def replace(self, lease_ms: int) -> Coroutine[Any, Any, None]:
        """Propose another length. A shorter one takes effect with this call. Await the result. After that, the proposal
        was decided, replaced by another one, or given up, and `lease_ms` has the valid length."""
        replaced, proposed = self.decided, self._proposed
        shortest_ms = min(lease_ms, proposed.lease_ms) if proposed.index == replaced.index else lease_ms
        self._proposed = Cover(shortest_ms, replaced.index)
        self._count()
        return self._decide(AnnounceLongestLease(self.node, replaced.index, lease_ms))

    async def _decide(self, command: AnnounceLongestLease) -> None:
        if not self.is_possible:
            return
        try:
            await self._decisions.propose(command, timeout_s=ANNOUNCE_TIMEOUT_S)
            if self.decided.index == command.expected:
                # The leader's response can arrive before its log does.
                await self._decisions.confirm_read(ANNOUNCE_TIMEOUT_S)
        except SimpulError:
            return

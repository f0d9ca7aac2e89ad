"""What the leader remembers of one primary between its passes, to judge which replicas lag or are silent."""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from simpul_server.decisions.leader.replica_removal import RemovalCheck
from simpul_server.decisions.replicated.commands import Replica
from simpul_server.store.durability.replica_probe import ReplicaProber
from simpul_server.store.durability.replication import Replication

LAG_S = 1.5
"""A replica lags if it lacks what the primary had so many seconds ago. An idle replica confirms once a second."""
CONFIRMS_EVERY_S = 1.0
SUSPECT_S = 0.5
"""With this much lag, a replica may be due to leave at the next pass."""


class _Silence(NamedTuple):
    since_s: float
    """The latest time at which the replica can have lost contact with the primary."""
    copied: int | None
    """The offset at which it has stopped; None if it is disconnected."""


@dataclass(slots=True)
class ReplicaWatch:
    """What this leader has seen of one primary."""

    prober: ReplicaProber
    """Connects to each replica, and reads its run id."""
    removal: RemovalCheck
    """Asks whether a silent replica may be taking over."""
    offsets: deque[tuple[float, int]] = field(default_factory=deque)
    """Its offset at the latest passes, with their times."""
    silences: dict[Replica, _Silence] = field(default_factory=dict)
    applied_index: int | None = None
    """The log index of the current in-sync sets, once all nodes have reported that they wait for those replicas."""
    catch_up_offset: int | None = None
    """The primary's offset after those reports; None until it was read. A member is complete when it gets there."""

    def due_offset(self, now: float, offset: int) -> int:
        """Record the current offset. Returns the one that a replica must have reached."""
        self.offsets.append((now, offset))
        while len(self.offsets) > 1 and self.offsets[1][0] <= now - LAG_S:
            self.offsets.popleft()
        return self.offsets[0][1] if self.offsets[0][0] <= now - LAG_S else 0

    def silent_since(self, now: float, replication: Replication, members: Iterable[Replica]) -> dict[Replica, float]:
        """Record and return the members that are disconnected or behind. Call `due_offset` first."""
        before, self.silences = self.silences, {}
        for member in members:
            copied = replication.copied.get(member.address)
            if member in before and copied in (None, before[member].copied):
                self.silences[member] = before[member]
            elif copied is None:
                self.silences[member] = _Silence(now, None)
            else:
                behind_since_s = next((at_s for at_s, offset in self.offsets if offset > copied), now)
                if behind_since_s <= now - SUSPECT_S:
                    # An idle replica may have been in contact until its next confirmation was due.
                    self.silences[member] = _Silence(behind_since_s + CONFIRMS_EVERY_S, copied)
        return {member: silence.since_s for member, silence in self.silences.items()}

"""A model of the Raft log, which applies the real rules."""

from functools import lru_cache
from typing import NamedTuple

import msgspec

from simpul_server.decisions.replicated import rules
from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    InSync,
    Place,
    Replica,
)
from simpul_server.decisions.replicated.state import Generation, GroupState, State
from tests.server.decisions.group.server import CLUSTER


class Log(NamedTuple):
    """The part of the replicated state that a group uses, in a form that can be hashed."""

    generation: int = 0
    primary: AcceptedPrimary | None = None
    in_sync: tuple[InSync, ...] = ()
    index: int = 0
    group: bytes = msgspec.msgpack.encode(None)

    def applied(self, command) -> "Log":
        state = _state_of.__wrapped__(self)
        if rules.RULES[type(command)](state, command, Place(self.index + 1, 0)).code != "ok":
            return self
        primary = state.primaries[0] if state.primaries else None
        return Log(state.generation, primary, state.in_sync, state.in_sync_index, msgspec.msgpack.encode(state.group))

    @property
    def state(self) -> State:
        return _state_of(self)

    @property
    def members(self) -> tuple[Replica, ...]:
        return self.in_sync[0].replicas if self.in_sync else ()

    @property
    def is_generation_new(self) -> bool:
        return any(in_sync.saved_generation is not None for in_sync in self.in_sync)


@lru_cache(maxsize=1 << 16)
def _state_of(log: Log) -> State:
    return State(
        cluster_id=CLUSTER,
        generations=[Generation(log.generation, "", 0, (log.primary,))] if log.primary else [],
        in_sync=log.in_sync,
        in_sync_index=log.index,
        group=msgspec.msgpack.decode(log.group, type=GroupState | None),
    )

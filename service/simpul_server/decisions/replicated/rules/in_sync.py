"""The in-sync replicas: those that every response waits for, so that one of them can take over without a loss."""

import msgspec

from simpul_server.decisions.replicated.commands import BeginGeneration, KeepInSync, Outcome, Place, refused
from simpul_server.decisions.replicated.rules.generations import raise_generation
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import NotCommitted

_OUTDATED = "the in-sync replicas or the generation have changed meanwhile"


def keep(state: State, command: KeepInSync, place: Place) -> Outcome:
    """The set is frozen during a promotion. Without the chosen replica, the old primary could acknowledge again."""
    if (command.generation, command.expected) != (state.generation, state.in_sync_index) or state.is_promoting:
        return refused(NotCommitted(reason=_OUTDATED))
    state.in_sync, state.in_sync_index = command.sets, place.index
    return Outcome("ok")


def begin_generation(state: State, command: BeginGeneration, place: Place) -> Outcome:
    """The proof that nothing was lost holds only for the sets that the proposer knew."""
    if command.expected != state.in_sync_index:
        return refused(NotCommitted(reason=_OUTDATED))
    outcome = raise_generation(state, command.generation, place)
    if outcome.code == "ok":
        state.generations[-1] = msgspec.structs.replace(state.generations[-1], is_intact=command.is_intact)
        state.in_sync, state.in_sync_index = command.sets, place.index
    return outcome

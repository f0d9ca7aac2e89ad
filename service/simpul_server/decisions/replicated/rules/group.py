"""The primary of a replication group."""

from simpul_server.decisions.replicated.commands import ChoosePrimary, Outcome, Place, ReleaseGroup, refused
from simpul_server.decisions.replicated.state import GroupState, Recovery, State
from simpul_server.error_registry import NotCommitted

CHOSEN_KEPT = 32
RECOVERIES_KEPT = 32
_OUTDATED = "the primary or its in-sync replicas have changed meanwhile"


def choose_primary(state: State, command: ChoosePrimary, place: Place) -> Outcome:
    """The new `in_sync_index` voids every other choice, and every change of the set, that is still in flight."""
    if (command.generation, command.expected) != (state.generation, state.in_sync_index):
        return refused(NotCommitted(reason=_OUTDATED))
    choice, before = command.choice, state.group or GroupState(command.choice)
    highest_generation = max(state.highest_generation, command.highest_generation)

    chosen = dict(before.chosen_run_ids)
    chosen[choice.run_id] = chosen.pop(choice.run_id, command.was_replica)

    # An earlier choice that has not led to a generation has no effect any more.
    recoveries = [recovery for recovery in before.recoveries if recovery.generation < state.generation]
    keeps_primary = any(primary.run_id == choice.run_id for primary in state.primaries)
    if choice.accepts_loss:
        recoveries.clear()
    elif command.may_miss_writes and not keeps_primary:
        recoveries.append(Recovery(choice.progress, highest_generation))

    state.group = GroupState(
        choice, dict(list(chosen.items())[-CHOSEN_KEPT:]), tuple(recoveries[-RECOVERIES_KEPT:]), highest_generation
    )
    state.in_sync_index = place.index
    return Outcome("ok", {"address": choice.address})


def release_group(state: State, command: ReleaseGroup, place: Place) -> Outcome:
    """This is allowed during a promotion too, because no node may be left that could finish it."""
    if (command.generation, command.expected) != (state.generation, state.in_sync_index):
        return refused(NotCommitted(reason=_OUTDATED))
    state.group, state.in_sync_index = None, place.index
    return Outcome("ok")

"""How the in-sync set of a group differs from that of other set-ups."""

from collections.abc import Collection

import msgspec

from simpul_server.decisions.leader.group.core.disks import saved_generation
from simpul_server.decisions.leader.group.core.eligibility import eligible_run_ids
from simpul_server.decisions.replicated.commands import InSync
from simpul_server.decisions.replicated.state import State


def first_sets(sets: Collection[InSync], state: State) -> tuple[InSync, ...] | None:
    """The sets with which a generation begins; None if it must wait for more replicas.

    No write could pass without them. And until the generation begins, the old primary and its replicas stay eligible.
    Only those are complete in the new set, because another replica may still be receiving earlier writes.
    """
    if state.is_promoting and any(len(in_sync.replicas) < in_sync.minimum for in_sync in sets):
        return None
    eligible = eligible_run_ids(state)
    return tuple(
        msgspec.structs.replace(
            in_sync,
            replicas=tuple(
                msgspec.structs.replace(replica, is_complete=replica.run_id in eligible) for replica in in_sync.replicas
            ),
            saved_generation=_generation_on_disks(state),
        )
        for in_sync in sets
    )


def _generation_on_disks(state: State) -> int | None:
    """The generation that the data has before it gets the new fence. None after an accepted loss, because the data that
    the operator gave up must not count as current."""
    if state.group is None or (state.is_promoting and state.group.choice.accepts_loss):
        return None
    generation_of_chosen, _ = state.group.choice.progress
    return saved_generation(state) if state.generation else generation_of_chosen

"""Generations: which Redis the cluster works with, since when, and how long old leases may still run."""

from simpul_server.decisions.replicated.commands import (
    AdoptData,
    AnnounceLongestLease,
    Outcome,
    Place,
    RaiseGeneration,
    refused,
)
from simpul_server.decisions.replicated.state import Cover, Generation, State
from simpul_server.error_registry import FieldInvalid, GenerationExhausted, GenerationMoved, NotCommitted
from simpul_server.keys import GENERATION_MAX
from simpul_server.limits import LEASE_MS_MAX, LEASE_MS_MIN

GENERATIONS_KEPT = 64
SKIPPED_TO_MAX = GENERATION_MAX // 2
"""The highest generation to which the cluster may skip. It skips to get above the generations that another cluster left
in Redis. Even after a wrong skip, the upper half remains, and is used one by one."""
ADOPTED_MAX = 64


def raise_generation(state: State, command: RaiseGeneration, place: Place) -> Outcome:
    """Begins the next generation, but only if its proposer knew the current one. So two nodes that see the same loss
    raise it only once.
    """
    if command.expected != state.generation or command.number <= state.generation:
        return refused(GenerationMoved(generation=state.generation, expected=command.expected))
    if state.group is not None and {primary.run_id for primary in command.primaries} != {state.group.choice.run_id}:
        return refused(NotCommitted(reason="another server of the group is chosen as the primary"))
    if command.number > GENERATION_MAX:
        return refused(GenerationExhausted(number=command.number))
    if command.number > max(command.expected + 1, SKIPPED_TO_MAX):
        return refused(FieldInvalid(field="number", reason=f"skips generations beyond {SKIPPED_TO_MAX}"))
    if not 0 <= command.hold_ms <= LEASE_MS_MAX:
        return refused(FieldInvalid(field="hold_ms", reason=f"must be 0 to {LEASE_MS_MAX}"))
    state.generations.append(
        Generation(
            command.number,
            command.why,
            place.at_ms,
            command.primaries,
            command.hold_ms,
            command.is_loss_certain,
            stored_flags=command.flags,
        )
    )
    del state.generations[:-GENERATIONS_KEPT]
    return Outcome("ok", {"generation": command.number})


def adopt(state: State, command: AdoptData, _: Place) -> Outcome:
    if command.cluster_id == state.cluster_id:
        return refused(FieldInvalid(field="cluster_id", reason="is the id of this very cluster"))
    if not 0 <= command.quarantine_ms <= LEASE_MS_MAX:
        return refused(FieldInvalid(field="quarantine_ms", reason=f"must be 0 to {LEASE_MS_MAX}"))
    if len(state.adopted) >= ADOPTED_MAX and command.cluster_id not in state.adopted:
        return refused(FieldInvalid(field="cluster_id", reason=f"{ADOPTED_MAX} clusters were adopted already"))
    state.adopted[command.cluster_id] = command.quarantine_ms
    return Outcome("ok", {"cluster_id": command.cluster_id})


def announce_longest_lease(state: State, command: AnnounceLongestLease, place: Place) -> Outcome:
    """Records the longest lock lease that a node may grant: its `Cover`. If Redis loses data while that node is
    unreachable, the others must assume that a lease of this length is still running.

    The command names the announcement that it replaces, so a delayed command cannot overwrite a newer one.
    """
    if command.url not in state.nodes:
        return refused(FieldInvalid(field="url", reason="is not a registered node"))
    if not LEASE_MS_MIN <= command.lease_ms <= LEASE_MS_MAX:
        return refused(FieldInvalid(field="lease_ms", reason=f"must be {LEASE_MS_MIN} to {LEASE_MS_MAX}"))
    if command.expected == state.cover(command.url).index:
        state.covers[command.url] = Cover(command.lease_ms, place.index)
    return Outcome("ok", {"lease_ms": state.cover(command.url).lease_ms})

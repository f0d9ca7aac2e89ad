"""Assigns partitions to nodes by rendezvous hashing. So when a node joins or leaves, only the partitions
that it gains or loses move.

Every partition goes to the node with the highest hash of partition and node together. See Thaler and Ravishankar,
"Using Name-Based Mappings to Increase Hit Rates" (1998).
"""

from collections.abc import Collection
from hashlib import blake2b

from simpul_server.decisions.replicated.commands import AssignPartitions, Outcome, Place, refused
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import FieldInvalid
from simpul_server.keys import PARTITIONS


def owners_among(nodes: Collection[str]) -> tuple[str, ...]:
    """The owner of each partition, given the live `nodes` (URLs, at least one)."""
    return tuple(max(nodes, key=lambda node: (_weight(node, number), node)) for number in range(PARTITIONS))


def _weight(node: str, partition: int) -> bytes:
    return blake2b(f"{partition} {node}".encode(), digest_size=8).digest()


def assign(state: State, command: AssignPartitions, place: Place) -> Outcome:
    """Replaces the assignment that the proposer knew. If there is a newer one, that stays and is returned."""
    if command.expected != state.assignment:
        return Outcome("ok", {"assignment": state.assignment})
    if len(command.owners) != PARTITIONS:
        return refused(FieldInvalid(field="owners", reason=f"must name one for each of {PARTITIONS} partitions"))
    strangers = {*command.owners} - {*state.nodes}
    if strangers:
        return refused(FieldInvalid(field="owners", reason=f"{min(strangers)} is not a registered node"))
    state.owners = command.owners
    state.assignment = place.index
    return Outcome("ok", {"assignment": place.index})

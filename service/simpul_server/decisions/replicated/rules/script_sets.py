"""Script sets: they are staged and then activated, but never if they cannot read the existing data.

A set has the version under which it was staged. Its proposer has checked it. No rule reads its scripts or computes its
hash, because another release would do that differently.
"""

import zlib

import msgspec

from simpul_server.decisions.replicated.commands import ActivateScripts, Outcome, Place, StageScripts, refused
from simpul_server.decisions.replicated.state import State, StoredSet
from simpul_server.error_registry import (
    ScriptSetInvalid,
    ScriptSetMoved,
    ScriptSetStrandsData,
    ScriptSetUnknown,
)

SETS_KEPT = 8
"""How many script sets are kept, including the active one. Of the others, the oldest is removed first."""
ACTIVATIONS_KEPT = 16
MIGRATED_LAYOUT = 2
"""The layout that no later set reads. The leader converts such data before it installs the fence of a later set."""
_HEAD_BYTES_MAX = 4 << 20


class _Head(msgspec.Struct, array_like=True):
    """The beginning of a packed set, which is the same in every release."""

    layout: int
    reads: tuple[int, ...]


def stage(state: State, command: StageScripts, place: Place) -> Outcome:
    if command.version in state.script_sets:
        return Outcome("ok", {"version": command.version})
    try:
        unpacked = zlib.decompressobj().decompress(command.packed, _HEAD_BYTES_MAX)
        head = msgspec.msgpack.decode(unpacked, type=_Head)
    except (zlib.error, msgspec.DecodeError):
        return refused(ScriptSetInvalid(reason="not a packed script set"))
    state.script_sets[command.version] = StoredSet(command.packed, head.layout, head.reads, place.at_ms)
    _prune(state)
    return Outcome("ok", {"version": command.version})


def activate(state: State, command: ActivateScripts, _: Place) -> Outcome:
    stored = state.script_sets.get(command.version)
    if stored is None:
        known = ", ".join(state.script_sets) or "none"
        return refused(ScriptSetUnknown(version=command.version, known=known))
    if not _starts_migration(state, command, stored):
        if command.expected != state.script_set:
            return refused(ScriptSetMoved(active=state.script_set, expected=command.expected))
        if state.layout and state.layout not in stored.reads:
            reads = ", ".join(map(str, stored.reads))
            return refused(ScriptSetStrandsData(version=command.version, reads=reads, layout=state.layout))
    state.layout = max(state.layout, stored.layout)
    if command.version != state.script_set:
        state.activations.append(command.version)
        del state.activations[:-ACTIVATIONS_KEPT]
    return Outcome("ok", {"version": command.version})


def _starts_migration(state: State, command: ActivateScripts, stored: StoredSet) -> bool:
    """Whether this is the first activation of a later set on data of MIGRATED_LAYOUT.

    Its proposer cannot call the active set, and so expects none.
    """
    return not command.expected and state.layout == MIGRATED_LAYOUT and stored.layout > MIGRATED_LAYOUT


def _prune(state: State) -> None:
    """Removes old sets, but keeps the active one, the one for a rollback, and the newest others."""
    active_and_previous = state.activations[-2:]
    for version in list(state.script_sets):
        if len(state.script_sets) <= SETS_KEPT:
            return
        if version not in active_and_previous:
            del state.script_sets[version]

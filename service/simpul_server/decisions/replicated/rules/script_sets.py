"""What the log entries that stage and activate a script set do to the replicated state. Every node runs these rules.

The *layout* is the version of the data format in Redis. A set writes one layout, and can read several. It is never
activated if it cannot read the highest layout that an earlier set may have written.

The rules trust the version under which a set is staged. They neither read its scripts nor compute its hash, because
nodes of different releases would get different results, and their states would diverge.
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

NO_SCRIPT_SET = ""
"""The active version before the first activation."""
SETS_KEPT = 8
"""How many script sets are kept, including the active one. Of the others, the oldest is removed first."""
ACTIVATIONS_KEPT = 16
MIGRATED_LAYOUT = 2
"""The layout that no later set reads. The leader converts such data before it lets a later set run."""
_UNPACKED_BYTES_MAX = 4 << 20


class _Head(msgspec.Struct, array_like=True):
    """The beginning of a packed set, which is the same in every release."""

    layout: int
    """The layout that the set writes."""
    reads: tuple[int, ...]
    """The layouts that it can read."""


def activate(state: State, command: ActivateScripts, _: Place) -> Outcome:
    """Make a staged set the active one, provided that the set which the command expects is still active."""
    stored = state.script_sets.get(command.version)
    if stored is None:
        known = ", ".join(state.script_sets) or "none"
        return refused(ScriptSetUnknown(version=command.version, known=known))
    # The two checks are skipped only for an upgrade that converts the data from MIGRATED_LAYOUT.
    if not _starts_migration(state, command, stored):
        if command.expected != state.script_set:
            return refused(ScriptSetMoved(active=state.script_set, expected=command.expected))
        may_have_data = state.layout != 0  # it is 0 until the first activation
        if may_have_data and state.layout not in stored.reads:
            reads = ", ".join(map(str, stored.reads))
            return refused(ScriptSetStrandsData(version=command.version, reads=reads, layout=state.layout))
    state.layout = max(state.layout, stored.layout)
    if command.version != state.script_set:
        state.activations.append(command.version)  # the last one is `state.script_set`
        del state.activations[:-ACTIVATIONS_KEPT]
    return Outcome("ok", {"version": command.version})


def stage(state: State, command: StageScripts, place: Place) -> Outcome:
    """Store a set under its version. `place` is the position and time of the log entry."""
    if command.version in state.script_sets:
        return Outcome("ok", {"version": command.version})
    try:
        unpacked = zlib.decompressobj().decompress(command.packed, _UNPACKED_BYTES_MAX)
        head = msgspec.msgpack.decode(unpacked, type=_Head)
    except (zlib.error, msgspec.DecodeError):
        return refused(ScriptSetInvalid(reason="not a packed script set"))
    state.script_sets[command.version] = StoredSet(command.packed, head.layout, head.reads, place.at_ms)
    _prune(state)
    return Outcome("ok", {"version": command.version})


def _starts_migration(state: State, command: ActivateScripts, stored: StoredSet) -> bool:
    """Whether this activation begins a migration. The leader cannot call the old set, and so expects none."""
    return command.expected == NO_SCRIPT_SET and needs_migration(state, stored.layout)


def needs_migration(state: State, layout: int) -> bool:
    """Whether the data has MIGRATED_LAYOUT, and must be converted for a set that writes `layout`."""
    return state.layout == MIGRATED_LAYOUT and layout > MIGRATED_LAYOUT


def _prune(state: State) -> None:
    """Remove old sets, but keep the active one, the one for a rollback, and the newest others."""
    active_and_previous = state.activations[-2:]
    for version in list(state.script_sets):
        if len(state.script_sets) <= SETS_KEPT:
            return
        if version not in active_and_previous:
            del state.script_sets[version]

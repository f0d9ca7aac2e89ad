"""The rules for entries of the log's first format, where they differ from today's.

These entries were checked by other limits, and left fewer traces in the state. They replay as they were decided, so
that a node with the whole log has the same state as one with a snapshot from that time. Nothing here may ever change.
"""

from collections.abc import Callable
from typing import Any

from simpul_server.decisions.replicated.commands import (
    ChangeSetting,
    ForceRelease,
    Outcome,
    Place,
    RaiseGeneration,
    refused,
)
from simpul_server.decisions.replicated.state import Forced, Generation, State
from simpul_server.error_registry import FieldInvalid, GenerationExhausted, GenerationMoved

FIELDS = 3
"""How many fields an entry of this format has."""

_RANGES = {
    "snapshot_entries": (16, 1_000_000),
    "outcomes_kept": (16, 100_000),
    "quarantine": (0, 1),
    "delegation_ms": (1_000, 600_000),
    "owner_silent_ms": (1_000, 600_000),
    "lock_history": (0, 1),
}


def _change_setting(state: State, command: ChangeSetting, _: Place) -> Outcome:
    if command.name not in _RANGES:
        return refused(FieldInvalid(field="name", reason=f"is not one of {', '.join(_RANGES)}"))
    least, most = _RANGES[command.name]
    if not least <= command.value <= most:
        return refused(FieldInvalid(field="value", reason=f"must be {least} to {most}"))
    if command.name == "delegation_ms":
        state.delegation_longest_ms = max(state.delegation_most_ms(), command.value)
    state.settings[command.name] = command.value
    return Outcome("ok", {"name": command.name, "value": command.value})


def _raise_generation(state: State, command: RaiseGeneration, place: Place) -> Outcome:
    if command.expected != state.generation or command.number <= state.generation:
        return refused(GenerationMoved(generation=state.generation, expected=command.expected))
    if command.number >= 2**17:
        return refused(GenerationExhausted(number=command.number))
    state.generations.append(Generation(command.number, command.why, place.at_ms, command.primaries, command.hold_ms))
    del state.generations[:-64]
    return Outcome("ok", {"generation": command.number})


def _force_release(state: State, command: ForceRelease, place: Place) -> Outcome:
    state.forced.append(Forced(place.index, place.at_ms, command.resource, command.holds, command.reason))
    del state.forced[:-64]
    while len(state.forced) > 1 and sum(len(entry.holds) for entry in state.forced) > 1_000:
        del state.forced[0]
    return Outcome("ok", {"index": place.index})


RULES: dict[type[Any], Callable[[State, Any, Place], Outcome]] = {
    ChangeSetting: _change_setting,
    RaiseGeneration: _raise_generation,
    ForceRelease: _force_release,
}

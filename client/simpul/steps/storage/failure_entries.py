"""The journal's entry for a failure to which the job has reacted, such as `ship (failure 1)`.

It is an entry of its own, so that the job may call the step again, and a redrive keeps the branch. All clients name and
fill it in this way.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

import msgspec

from simpul.api_types import Step
from simpul.steps.storage.control_entries import FailureEntry, parse_name


class StoredFailure(msgspec.Struct, omit_defaults=True):
    """The result of the entry."""

    calls: int
    """How many calls of the step have failed in a row."""
    next: str
    """The call to which the job went on."""
    after: str | None = None
    """The last outcome that the job had got before the failure."""
    error: msgspec.Raw = msgspec.Raw()
    """An ErrorCopy. Empty if the step was cancelled."""
    run_ms: int = 0
    """The age of the run at the cancellation. No timer that has caused it is longer."""

    @property
    def is_cancellation(self) -> bool:
        return not self.error


def failures_in(steps: Iterable[Step]) -> dict[str, StoredFailure]:
    """By the names of their entries."""
    failures = {}
    for step in steps:
        if step.nested and step.result is not msgspec.UNSET and isinstance(parse_name(step.name), FailureEntry):
            with suppress(msgspec.DecodeError):  # the program has given such a name to a step of its own
                failures[step.name] = msgspec.json.decode(step.result, type=StoredFailure)
    return failures


def in_order_of_events(names: list[str], failures: dict[str, StoredFailure]) -> list[str]:
    """Moves each failure back to when it happened. Otherwise one that has won a race would lose it in a replay."""
    positions = {name: position for position, name in enumerate(names)}

    def place(name: str) -> tuple[int, bool]:
        if name not in failures:
            return positions[name], False
        return positions.get(failures[name].after or "", -1), True

    return sorted(names, key=place)

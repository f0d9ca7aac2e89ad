"""The history in a job's status."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from simpul import api_types
from simpul.common.payload import decode


@dataclass(frozen=True)
class JobEvent:
    """A failed attempt of a job or of one of its steps, a rerun, or a signal."""

    kind: str
    """`attempt` for a failed attempt of the job, `step` for one of a step, `misfit` for a run that was postponed
    until a deploy, `rerun` or `signal`."""
    at: float
    """In seconds since 1970."""
    name: str | None
    """The name of the step or of the signal."""
    attempt: int | None
    error: str | None
    """The beginning of the attempt's error."""
    is_overcome: bool
    """Whether a later attempt has succeeded, or has got further."""
    data: Any
    """The data of a signal, as plain JSON values."""


def history_of(found: api_types.Found) -> list[JobEvent]:
    signals = {signal.name: signal.data for signal in found.journal.signals} if found.journal else {}
    return [
        JobEvent(
            kind=event.kind,
            at=event.at_ms / 1000,
            name=event.name,
            attempt=event.attempt,
            error=event.error,
            is_overcome=bool(event.overcome),
            data=decode(signals[event.name]) if event.kind == "signal" and event.name else None,
        )
        for event in found.history or ()
    ]

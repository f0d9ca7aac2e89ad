"""The history of a run: one event for each operation, with its invocation time and completion time.

All times are milliseconds on the monotonic clock of the recording process. No time comes from a node or Redis.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, Literal

Outcome = Literal["ok", "refused", "unknown"]
""""refused" means that nothing changed. "unknown" means that the operation may have taken effect, or still may."""

LOST, LEFT = "connection:lost", "connection:left"
"""Client-side error codes. LOST: the reply was lost. LEFT: the client disconnected before a reply was sent."""

Step = Literal["", "forwards", "back"]
"""How a fault sets the clock of Redis."""

NEMESIS = "nemesis"
"""The operation of a fault's event. Its value `loses` says that Redis may have lost acknowledged writes.

With `keeps_earlier_writes`, Redis goes back to a copy that has all writes from before the fault.
"""


@dataclass(frozen=True, slots=True)
class Event:
    """One operation of one client. `code` is the error code. `values` holds fields of the request and the reply."""

    client: str
    operation: str
    target: str
    invoked_ms: float
    completed_ms: float
    outcome: Outcome
    code: str = ""
    node: str = ""
    values: dict[str, Any] = field(default_factory=dict)

    @property
    def asked_ms(self) -> float:
        """The earliest time at which the operation can have taken effect. For a retry, that is the first send."""
        return float(self.values.get("asked_ms", self.invoked_ms))

    def __str__(self) -> str:
        fields = " ".join(f"{name}={value}" for name, value in self.values.items())
        through = f" through {self.node}" if self.node else ""
        outcome = f"{self.outcome} {self.code}".strip()
        return (
            f"{self.invoked_ms:9.2f} - {self.completed_ms:9.2f} ms  {self.client} {self.operation} {self.target}"
            f"{through}: {outcome} {fields}".rstrip()
        )


History = Sequence[Event]


@dataclass(frozen=True, slots=True)
class Violation:
    """A violated rule and the events that show the violation, ordered by invocation."""

    rule: str
    says: str
    events: tuple[Event, ...]

    def __str__(self) -> str:
        return "\n".join([f"{self.rule}: {self.says}", *(f"    {event}" for event in self.events)])


def conflict(rule: str, says: str, *events: Event) -> Violation:
    return Violation(rule, says, tuple(sorted(events, key=lambda event: event.invoked_ms)))


def select(history: History, *operations: str, outcome: Outcome | None = None) -> list[Event]:
    """Return the events of these operations, ordered by invocation."""
    found = (e for e in history if e.operation in operations and outcome in (None, e.outcome))
    return sorted(found, key=lambda event: event.invoked_ms)


def by_target(events: Iterable[Event]) -> dict[str, list[Event]]:
    found: dict[str, list[Event]] = {}
    for event in events:
        found.setdefault(event.target, []).append(event)
    return found


def losses(history: History) -> list[Event]:
    """Return the faults that may have lost acknowledged data."""
    return [event for event in select(history, NEMESIS) if event.values.get("loses")]


def lease_ending_jumps(history: History) -> list[Event]:
    """Return the jumps of the clock that met a case in which docs/failures.md allows leases to end early."""
    return [event for event in select(history, NEMESIS) if event.values.get("ends_leases")]


def save(history: History, path: Path) -> None:
    """Write the history as JSON lines."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("".join(json.dumps(asdict(event)) + "\n" for event in history))


def load(path: Path) -> list[Event]:
    return [Event(**json.loads(line)) for line in path.read_text().splitlines()]

"""The entries whose names the client derives, and `parse_name`, which reads such a name.

These names are a stored format, and all clients derive them in the same way. `ReceiveEntry` and `AnySignalEntry`
are waits. The other kinds are stored as nested steps, so that no run is expected to ask for them.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

import msgspec

from simpul.steps.storage.scoped_names import BELOW, BYTES_BEFORE_SUFFIX, below, fits, hash_of

NAME_BYTES_MAX = 512
_ANY_SIGNAL = "any:"
_INVALID_RESULT = " (invalid result)"
_MOVED = " (moved)"
_RETURNED_WAIT = re.compile(f"(.+){BELOW}wait ([0-9a-f]{{16}})")
_NUMBERED = re.compile(r"(.+) \((failure|refusal|receive) (\d+)\)")


@dataclass(frozen=True)
class FailureEntry:
    """`ship (failure 1)`: an error or a cancellation of the step, to which the job has reacted."""

    step: str
    number: int

    @property
    def name(self) -> str:
        return f"{_shortened(self.step)} (failure {self.number})"


@dataclass(frozen=True)
class RefusalEntry:
    """`ship (refusal 1)`: Simpul has refused a call inside the step, so only a newer worker runs the step again."""

    step: str
    number: int

    @property
    def name(self) -> str:
        return f"{_shortened(self.step)} (refusal {self.number})"


@dataclass(frozen=True)
class InvalidResultEntry:
    """`ship (invalid result)`: the step's result did not fit its type in the run that stored it.

    No deploy has caused that, and no rollback repairs it. So later runs get the same error as the first.
    """

    step: str

    @property
    def name(self) -> str:
        return self.step.encode()[:BYTES_BEFORE_SUFFIX].decode(errors="ignore") + _INVALID_RESULT


@dataclass(frozen=True)
class MoveEntry:
    """`order > ship (moved)`: this call has taken over an entry after a deploy. The result is that entry's name."""

    call: str

    @property
    def name(self) -> str:
        return self.call + _MOVED


@dataclass(frozen=True)
class ReturnedWaitEntry:
    """`approve > wait 2687f86ed6784b8a`: a wait that is named after its signals has returned inside the step."""

    step: str
    wait_hash: str

    @classmethod
    def of(cls, step: str, wait: str) -> ReturnedWaitEntry:
        return cls(step, cls.hash_of(wait))

    @staticmethod
    def hash_of(wait: str) -> str:
        return hash_of(wait)[:16]

    @property
    def name(self) -> str:
        return below(self.step, f"wait {self.wait_hash}")


@dataclass(frozen=True)
class ReceiveEntry:
    """`item (receive 1)`: the wait of one call of `receive`."""

    queue: str
    number: int

    @property
    def name(self) -> str:
        return f"{self.queue} (receive {self.number})"


@dataclass(frozen=True)
class AnySignalEntry:
    """`any:["no","yes"]`: the wait of a `wait_for_any` that has no name of its own."""

    signals: str
    """Their sorted names as JSON, or the hash of that."""

    @classmethod
    def of(cls, signals: list[str]) -> AnySignalEntry:
        listed = msgspec.json.encode(signals).decode()
        is_short = len((_ANY_SIGNAL + listed).encode()) <= NAME_BYTES_MAX
        return cls(listed if is_short else hash_of(listed))

    @property
    def name(self) -> str:
        return _ANY_SIGNAL + self.signals


ControlEntry = (
    FailureEntry | RefusalEntry | InvalidResultEntry | MoveEntry | ReturnedWaitEntry | ReceiveEntry | AnySignalEntry
)
_NUMBERED_KINDS: dict[str, type[FailureEntry | RefusalEntry | ReceiveEntry]] = {
    "failure": FailureEntry,
    "refusal": RefusalEntry,
    "receive": ReceiveEntry,
}


def parse_name(name: str) -> ControlEntry | None:
    """The kind of entry that has this name, or None for a name that the program has chosen.

    A long step name stays in the shortened form that was stored.
    """
    if numbered := _NUMBERED.fullmatch(name):
        subject, kind, number = numbered.groups()
        return _NUMBERED_KINDS[kind](subject, int(number))
    if name.endswith(_INVALID_RESULT):
        return InvalidResultEntry(name.removesuffix(_INVALID_RESULT))
    if name.endswith(_MOVED):
        return MoveEntry(name.removesuffix(_MOVED))
    if returned := _RETURNED_WAIT.fullmatch(name):
        return ReturnedWaitEntry(*returned.groups())
    if name.startswith(_ANY_SIGNAL):
        return AnySignalEntry(name.removeprefix(_ANY_SIGNAL))
    return None


def _shortened(name: str) -> str:
    return name if fits(name) else hash_of(name)

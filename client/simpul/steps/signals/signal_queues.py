"""Reads numbered signals as a queue. Each `receive` is a wait for the next number, with a step name of its own."""

from __future__ import annotations

from collections import Counter
from itertools import count

from simpul.steps.replay.claims import Claims
from simpul.steps.storage.control_entries import NAME_BYTES_MAX, ReceiveEntry
from simpul.steps.storage.journal import Journal
from simpul.tasks.signal_names import queue_name


class SignalQueues:
    """A signal is taken only when its call returns, and calls return in the same order in every run."""

    def __init__(self) -> None:
        self._calls = Counter[str]()
        self._taken = Claims()
        self._former_names: dict[str, str] = {}
        """In journals of 0.11.0, a step for a member of a `(str, Enum)` is named after the member, not its value."""

    def next_wait(self, name: str) -> tuple[str, list[str]]:
        """The step name and the signals of the next call. All clients derive them in this way."""
        if not isinstance(name, str):
            raise TypeError(f"{name!r} is not the name of a signal: pass a string, as in job.receive('item')")
        if not 0 < len(name.encode()) <= NAME_BYTES_MAX:
            raise ValueError(f"{name!r}: the name of a signal has 1 to {NAME_BYTES_MAX} bytes")
        queue = queue_name(name)
        self._calls[queue] += 1
        step_name = ReceiveEntry(queue, self._calls[queue]).name
        if format(name) != name:
            self._former_names[step_name] = ReceiveEntry(format(name), self._calls[queue]).name
        signals = (f"{queue} #{number}" for number in count(1))
        return step_name, [next(filter(self._is_unread, signals))]

    def former_name(self, step_name: str, journal: Journal) -> str | None:
        """The name of this call in the stored journal, if that has it under the member's name."""
        former = self._former_names.get(step_name)
        return former if former in journal.earlier_steps else None

    def take(self, signal: str) -> bool:
        """Returns False if a concurrent call has taken it."""
        return self._taken.claim(signal)

    def _is_unread(self, signal: str) -> bool:
        return signal not in self._taken

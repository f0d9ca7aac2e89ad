"""Warns of a journal that grows towards its limit, because the step that exceeds it fails after its work is done."""

from __future__ import annotations

import msgspec

from simpul.api_types import JOURNAL_BYTES_MAX, RunJournal, Step
from simpul.queue.message import Attempt

_ENTRY_BYTES = 24
"""What an entry takes besides its name and value, roughly."""


class JournalSize:
    """An estimate from the steps and signals that one run sees."""

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        self._bytes = 0

    def on_loaded(self, stored: RunJournal) -> None:
        for step in stored.steps:
            self.on_stored(step)
        for signal in stored.signals:
            self._add(signal.name, len(signal.data))

    def on_stored(self, step: Step) -> None:
        self._add(step.name, 0 if step.result is msgspec.UNSET else len(step.result))

    def _add(self, name: str, value_bytes: int) -> None:
        self._bytes += _ENTRY_BYTES + len(name) + value_bytes
        if self._bytes >= JOURNAL_BYTES_MAX // 2:
            self._attempt.warn_once(
                "has filled half of its journal, and fails if that exceeds %d bytes. Store large results elsewhere "
                "and return a reference, or continue the work in a new job.",
                JOURNAL_BYTES_MAX,
            )

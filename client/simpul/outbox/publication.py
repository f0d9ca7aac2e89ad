"""The progress of publishing some rows of one topic, in order."""

from __future__ import annotations

from collections.abc import Iterable

from simpul.outbox.rows import Row, is_generated


class Publication:
    def __init__(self, topic: str, rows: Iterable[Row]) -> None:
        self.topic = topic
        self.pending = list(rows)
        """The rows that have yet to be sent, oldest first."""
        self.next_checks: dict[Row, float] = {}
        """The new `check_at` of each row that is no longer pending."""
        self.new_ids: dict[Row, str] = {}
        """For the pending rows whose ids belong to other tasks. The table must have these before they are sent."""

    def next_part(self, size: int) -> list[Row]:
        """Up to `size` rows that may share a request.

        A row with a chosen id may have to be sent again under a new one, so later rows of its key must wait for it.
        """
        keys: set[float] = set()
        for position, row in enumerate(self.pending[:size]):
            is_chosen = not is_generated(row.id)
            if (keys or is_chosen) and (key := row.key_marker()):
                if key in keys:
                    return self.pending[:position]
                if is_chosen:
                    keys.add(key)
        return self.pending[:size]

    def settle(self, part: list[Row], next_checks: dict[Row, float]) -> None:
        """Takes the outcome of `next_part`. A row without a next check stays pending."""
        self.next_checks |= next_checks
        self.pending[: len(part)] = [row for row in part if row not in next_checks]

    def use_new_ids(self) -> None:
        self.pending = [row._replace(id=self.new_ids.get(row, row.id)) for row in self.pending]
        self.new_ids = {}

"""In a test, `drain` does the work of a relay for the rows that the test has committed.

It touches no other row, and uses the database of the test's transaction: the one that the outbox names may be real.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import NamedTuple

from simpul.outbox.publishing import RowPublisher
from simpul.outbox.rows import Row
from simpul.outbox.store import Store


class Table(NamedTuple):
    """The rows of one topic in one database."""

    store: Store
    publisher: RowPublisher
    topic: str
    is_async: bool


_tests: list[dict[Table, list[str]]] = []


@contextmanager
def recording() -> Iterator[None]:
    _tests.append({})
    try:
        yield
    finally:
        _tests.pop()


def is_recording() -> bool:
    return bool(_tests)


def record(store: Store, publisher: RowPublisher, rows: Iterable[Row], *, is_async: bool = False) -> None:
    """Does nothing outside a test."""
    if _tests:
        for row in rows:
            _tests[-1].setdefault(Table(store, publisher, row.topic, is_async), []).append(row.id)


def recorded() -> list[tuple[Table, list[str]]]:
    return [(table, ids.copy()) for table, ids in _tests[-1].copy().items()] if _tests else []

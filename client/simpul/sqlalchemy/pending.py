"""Rows between `enqueue` and the end of their transaction."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Connection, event, inspect
from sqlalchemy.orm import Session, SessionTransaction, UOWTransaction, make_transient_to_detached

from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.outbox.rows import Row, grouped

_TOO_LATE = (
    "{} was not enqueued, because the session's transaction has failed or is prepared, and cannot commit it. "
    "Call the outbox earlier, or after session.rollback() has returned."
)


class Destination(NamedTuple):
    """Where rows were inserted."""

    connection: Connection
    chosen_schema: str | None


class PendingRow:
    """Represents a row in `session.new`, so the session counts it as a change, and drops it like any new object.

    It leaves the session when a flush begins, because flush listeners expect the program's own models.
    """

    def __init__(self, row: Row, insert: Callable[[Session, list[Row]], None]) -> None:
        self.row = row
        self.insert = insert
        # binds.py maps these attributes to the columns of the table.
        self.topic = row.topic
        self.id = row.id
        self.job = row.job
        self.enqueued_at = row.enqueued_at
        self.nonce = row.nonce

    def add_to(self, session: Session) -> None:
        if not session.is_active and not _has_committed(session.get_nested_transaction()):
            raise as_misfit(RuntimeError(_TOO_LATE.format(self.row.label())))
        if session.is_active and session._flushing:  # SQLAlchemy's manual uses this attribute for `get_bind`
            self.insert(session, [self.row])
        else:
            session.add(self)


def is_after_commit(session: Session) -> bool:
    """Whether the session's outermost transaction has committed, and is calling its `after_commit` listeners."""
    return _has_committed(session.get_transaction())


def _has_committed(transaction: SessionTransaction | None) -> bool:
    return transaction is not None and transaction._state.name == "COMMITTED"


@event.listens_for(Session, "before_flush", insert=True)  # a session's own listeners run after those of its class
def _insert_pending_rows(session: Session, flush: UOWTransaction, _objects: object) -> None:
    """After an error the rows stay pending, so the session cannot commit without them."""
    pending_rows = [instance for instance in session.new if isinstance(instance, PendingRow)]
    by_insert_function = grouped((pending.insert, pending) for pending in pending_rows)
    for insert, batch in by_insert_function.items():
        insert(session, [pending.row for pending in batch])
        for pending in batch:
            session.expunge(pending)
        if not session.new:
            _keep_flush_events(session, flush, batch[0])


def _keep_flush_events(session: Session, flush: UOWTransaction, inserted: PendingRow) -> None:
    """A flush without objects emits no `after_flush`, and zope.sqlalchemy would then not commit.

    So the flush gets an unchanged object, to which the session has only a weak reference.
    """
    mapped_class = type(inserted)
    unique_row = inserted.row._replace(nonce=secrets.token_hex(8))
    placeholder = mapped_class(unique_row, inserted.insert)
    make_transient_to_detached(placeholder)  # the session now takes it for stored, and does not insert it
    session.add(placeholder)
    flush.register_object(inspect(placeholder, raiseerr=True), listonly=True)


class InsertedRows:
    """Calls `on_commit` with the rows of each transaction that the session commits."""

    def __init__(self, session: Session, on_commit: Callable[[Destination, list[Row]], None]) -> None:
        self._on_commit = on_commit
        self._inserted: dict[Destination, list[Row]] = {}
        self._has_committed = False
        event.listen(session, "after_commit", self._after_commit)
        event.listen(session, "after_transaction_end", self._on_end)

    def add(self, destination: Destination, rows: list[Row]) -> None:
        self._inserted.setdefault(destination, []).extend(rows)

    def _after_commit(self, session: Session) -> None:
        self._has_committed = not session.in_nested_transaction()

    def _on_end(self, _session: Session, transaction: SessionTransaction) -> None:
        """Unlike at `after_commit`, the session has returned its connection, so a pool of one is enough."""
        if transaction.parent is not None:
            return
        committed = self._inserted if self._has_committed else {}
        self._inserted = {}
        self._has_committed = False
        for destination, rows in committed.items():
            self._on_commit(destination, rows)


class LateRows:
    """Calls `commit` with the rows of `after_commit` listeners, once the session has returned its connection."""

    def __init__(self, session: Session, commit: Callable[[Session, list[Row]], None]) -> None:
        self.pending: list[Row] = []
        self._commit = commit
        event.listen(session, "after_transaction_end", self._on_end)

    def _on_end(self, session: Session, _transaction: SessionTransaction) -> None:
        rows, self.pending = self.pending, []
        if rows:
            self._commit(session, rows)


class AsyncConnectionRows:
    """`enqueue` is not awaited, so this calls `insert` at the connection's next savepoint or commit."""

    def __init__(self, connection: Connection, insert: Callable[[Connection, list[Row]], None]) -> None:
        self.pending: list[Row] = []
        self._insert = insert
        event.listen(connection, "savepoint", self._insert_pending)
        event.listen(connection, "commit", self._before_commit)
        for name in ("rollback", "rollback_savepoint"):
            event.listen(connection, name, lambda *_: self.pending.clear())

    def _insert_pending(self, connection: Connection, *_: object) -> None:
        if self.pending:
            self._insert(connection, self.pending)
            self.pending.clear()

    def _before_commit(self, connection: Connection) -> None:
        try:
            self._insert_pending(connection)
        except BaseException:
            self.pending.clear()
            if not connection.invalidated:  # SQLAlchemy assumes that a failed commit has ended the transaction
                connection.connection.rollback()
            raise

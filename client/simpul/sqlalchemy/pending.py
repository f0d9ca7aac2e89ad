"""Rows between `enqueue` and the end of their transaction."""

from __future__ import annotations

import logging
import secrets
from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Connection, event, inspect
from sqlalchemy.orm import Session, SessionTransaction, UOWTransaction, make_transient_to_detached

from simpul.outbox.rows import Row, grouped

_log = logging.getLogger("simpul")


class Destination(NamedTuple):
    """Where rows were inserted."""

    connection: Connection
    chosen_schema: str | None


class PendingRow:
    """Represents a row in `session.new`, so the session counts it as a change, and drops it like any new object.

    It leaves the session when a flush begins, because flush listeners expect the program's own models.
    """

    def __init__(self, row: Row, insert: Callable[[Session, list[Row]], None]) -> None:
        self.topic, self.id, self.job, self.enqueued_at, self.nonce = self.row = row
        self.insert = insert

    def add_to(self, session: Session) -> None:
        if not session.is_active:
            _log.warning(
                "Job %r of %r was enqueued after the end of its transaction, as in an after_commit listener, and is "
                "not committed with it. Call outbox.enqueue before the commit, such as in a before_commit listener.",
                *(self.row.id, self.row.topic),
            )
        if session.is_active and session._flushing:  # SQLAlchemy's manual uses this attribute for `get_bind`
            self.insert(session, [self.row])
        else:
            session.add(self)


@event.listens_for(Session, "before_flush", insert=True)  # a session's own listeners run after those of its class
def _insert_pending_rows(session: Session, flush: UOWTransaction, _objects: object) -> None:
    """After an error the rows stay pending, so the session cannot commit without them."""
    for insert, pending in grouped((new.insert, new) for new in session.new if isinstance(new, PendingRow)).items():
        insert(session, [new.row for new in pending])
        for new in pending:
            session.expunge(new)
        if not session.new:
            _keep_flush_events(session, flush, pending[0])


def _keep_flush_events(session: Session, flush: UOWTransaction, inserted: PendingRow) -> None:
    """A flush without objects emits no `after_flush`, and zope.sqlalchemy would then not commit.

    So the flush gets an unchanged object, to which the session has only a weak reference.
    """
    stored = type(inserted)(inserted.row._replace(nonce=secrets.token_hex(8)), inserted.insert)
    make_transient_to_detached(stored)
    session.add(stored)
    flush.register_object(inspect(stored, raiseerr=True), listonly=True)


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
        if transaction.parent is None:
            inserted = self._inserted if self._has_committed else {}
            self._inserted, self._has_committed = {}, False
            for destination, rows in inserted.items():
                self._on_commit(destination, rows)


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

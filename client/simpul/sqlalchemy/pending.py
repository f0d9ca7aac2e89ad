"""Rows between `enqueue` and the end of their transaction.

They are not objects of the ORM, so the program's listeners and `session.new` never see them.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from typing import Any, NamedTuple

from sqlalchemy import Connection, event
from sqlalchemy.orm import Session, SessionTransaction

from simpul.outbox.rows import Row

_log = logging.getLogger("simpul")


class Destination(NamedTuple):
    """Where rows were inserted."""

    connection: Connection
    chosen_schema: str | None


class SessionRows:
    """Calls `insert` at each flush of the session, and `on_commit` after its commit."""

    def __init__(
        self,
        session: Session,
        insert: Callable[[Session, list[Row]], Destination],
        on_commit: Callable[[Destination, list[Row]], None],
    ) -> None:
        self._session = session
        self._insert = insert
        self._on_commit = on_commit
        self._pending: dict[SessionTransaction | None, list[Row]] = {}
        """By the transaction or savepoint whose end drops them."""
        self._inserted: dict[Destination, list[Row]] = {}
        self._has_committed = self._awaits_commit = False
        # A session without changed objects emits no flush event, and its commit does not flush.
        self._flush_objects, self._has_no_changes = session.flush, session._is_clean
        vars(session).update(flush=self._flush, _is_clean=self._is_clean)
        event.listen(session, "after_transaction_end", self._on_end)

    def add(self, row: Row) -> None:
        transaction = self._session._autobegin_t()
        if not transaction.is_active:
            _log.warning(
                "Job %r of %r was enqueued after the end of its transaction, as in an after_commit listener, and is "
                "not committed with it. Call outbox.enqueue before the commit, such as in a before_commit listener.",
                *(row.id, row.topic),
            )
        # Like an object that is added in `after_commit`, such a row waits for the session's next commit.
        owner = transaction.parent if transaction._state.name == "COMMITTED" else transaction
        self._pending.setdefault(owner, []).append(row)
        if self._session._flushing:
            self._insert_pending()

    def _is_clean(self) -> bool:
        return not (self._pending and self._session.is_active) and self._has_no_changes()

    def _flush(self, *args: Any, **kwargs: Any) -> None:
        self._flush_objects(*args, **kwargs)
        self._insert_pending()

    def _insert_pending(self) -> None:
        """After an error the rows stay pending, so the session cannot commit without them."""
        session, rows = self._session, [row for rows in self._pending.values() for row in rows]
        if not rows or not session.is_active:
            return
        was_flushing, session._flushing = session._flushing, True  # by this, a `get_bind` chooses the primary
        try:
            self._inserted.setdefault(self._insert(session, rows), []).extend(rows)
        finally:
            session._flushing = was_flushing
        self._pending.clear()
        if not self._awaits_commit:  # not earlier: no listener can be added during its own event
            self._awaits_commit = True
            event.listen(session, "after_commit", self._after_commit)

    def _after_commit(self, session: Session) -> None:
        self._has_committed = not session.in_nested_transaction()

    def _on_end(self, _session: Session, transaction: SessionTransaction) -> None:
        """Unlike at `after_commit`, the session has returned its connection, so a pool of one is enough."""
        self._pending.pop(transaction, None)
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

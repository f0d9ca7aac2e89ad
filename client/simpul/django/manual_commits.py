"""Commit hooks for a connection whose AUTOCOMMIT is off. Django's own `commit()` runs none there."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db import DatabaseError
from django.db.transaction import TransactionManagementError

_PQTRANS_INTRANS = 2
"""libpq's status of a transaction that is open, and has not failed."""
_ER_CANT_CHANGE_TX_CHARACTERISTICS = 1568


class _Hook(partial[None]):
    """It is listed with Django's hooks, so that a rollback or a close drops it."""


def commits_manually(connection: Any) -> bool:
    """Whether only the program's call of `commit()` ends the transaction. It opens no connection."""
    if connection.in_atomic_block:
        return not connection.commit_on_exit
    return connection.connection is not None and not connection.autocommit


def has_uncommitted_writes(connection: Any) -> bool:
    """For a connection outside `atomic`. Reads do not count, because a program need not commit them.

    Raises TransactionManagementError if the database cannot say.
    """
    if connection.in_atomic_block or not commits_manually(connection):
        return False
    if connection.vendor == "sqlite":  # its driver begins a transaction only for a write
        return bool(connection.connection.in_transaction)
    if connection.vendor == "mysql" and not _is_in_mysql_transaction(connection):
        return False
    if connection.vendor == "postgresql":
        # The query would begin a transaction in an idle connection, and be refused in a failed one.
        if connection.connection.info.transaction_status != _PQTRANS_INTRANS:
            return False
        with connection.cursor() as cursor:
            cursor.execute("SELECT txid_current_if_assigned()")
            return cursor.fetchone()[0] is not None
    raise TransactionManagementError(
        f"The task was not enqueued: AUTOCOMMIT is off for the database {connection.alias!r}, so a rollback may "
        "follow. Enqueue it inside transaction.atomic() to publish it at the next commit(), or use a backend with "
        '"ENQUEUE_ON_COMMIT": False to publish it now.'
    )


def _is_in_mysql_transaction(connection: Any) -> bool:
    """MySQL has no variable for this, but refuses the statement in a transaction."""
    try:
        with connection.cursor() as cursor:
            cursor.execute("SET TRANSACTION READ WRITE")
    except DatabaseError as error:
        if error.args[:1] == (_ER_CANT_CHANGE_TX_CHARACTERISTICS,):
            return True
        raise
    connection.connection.rollback()  # or the statement would apply to the next transaction
    return False


def on_manual_commit(connection: Any, hook: Callable[[], None]) -> None:
    connection.run_on_commit.append((set(connection.savepoint_ids), _Hook(hook), False))
    connection.commit = partial(_commit, connection)


def _commit(connection: Any) -> None:
    connection.validate_no_atomic_block()  # after this refusal, the transaction goes on
    own = [hook for _, hook, _ in connection.run_on_commit if isinstance(hook, _Hook)]
    connection.run_on_commit = [entry for entry in connection.run_on_commit if not isinstance(entry[1], _Hook)]
    type(connection).commit(connection)
    for hook in own:
        hook()

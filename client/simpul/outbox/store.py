"""What a relay needs of a database. Each ORM has a store."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from concurrent.futures import Future
from functools import partial
from typing import Any, Protocol, TypeVar

from simpul.common.process import start_thread
from simpul.outbox.rows import KeyedRow, Row
from simpul.transport.call import Flow

Result = TypeVar("Result")
Send = Callable[[Flow[Any]], Awaitable[Any]]
Query = Callable[["partial[Any]"], Awaitable[Any]]

MYSQL = ("mysql", "mariadb")
UNSAFE_ISOLATION = {
    "postgresql": ("REPEATABLE READ", "SERIALIZABLE"),
    **dict.fromkeys(MYSQL, ("READ UNCOMMITTED", "SERIALIZABLE")),
}
"""At these levels a relay would see uncommitted rows, or block or abort other transactions. It uses READ COMMITTED.
On MySQL it also writes at that level, because REPEATABLE READ locks the gap of a row that another relay has deleted."""
SET_READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED"
_ER_BINLOG_STMT_MODE_AND_ROW_ENGINE = 1665


def is_refused_by_statement_log(error: Exception) -> bool:
    """Whether an ORM's error is MySQL's refusal to write at READ COMMITTED with `binlog_format=STATEMENT`. A relay then
    writes in autocommit mode, so that no lock outlasts its statement.
    """
    driver_error = error.__cause__ or error
    return _ER_BINLOG_STMT_MODE_AND_ROW_ENGINE in (*driver_error.args[:1], getattr(driver_error, "errno", None))


class Postponed(Exception):
    """Nothing has failed, but the rows must wait for a later sweep."""


class Store(Protocol):
    """The table of an outbox. Each query commits by itself. `before` selects the rows whose check is due by then."""

    def due(self, topics: Sequence[str], before: float | None) -> Sequence[tuple[str, str]]:
        """The topic and id of each row that the workers of `topics` are responsible for, oldest first."""

    def read(self, topic: str, ids: Collection[str], before: float | None) -> Sequence[Row]:
        """The rows with these ids, oldest first. All signals to a job have one id."""

    def keys(self, topic: str, texts: Collection[str], before: float | None) -> Sequence[KeyedRow]:
        """The keys of the rows whose jobs contain one of these texts, oldest first. It may ignore case.

        It leaves the jobs in the database: see KEY_AT_END.
        """

    def marked(self, markers: Collection[float], enqueued_by: float, limit: int) -> Sequence[tuple[str, float]]:
        """The id and marker of up to `limit` rows that have one of these `key_marker`s, ordered by the marker.

        It must read only those rows. A condition on the topic could make the database choose the primary key.
        """

    def postpone(self, topic: str, check_at: Mapping[Row, float]) -> None:
        """Sets the time of the next check for each row."""

    def rename(self, topic: str, new_ids: Mapping[Row, str]) -> None:
        """Gives each row its new id."""

    def delete(self, topic: str, rows: Sequence[Row]) -> None:
        """Deletes exactly these rows. Others may have the same id."""

    async def run(self, query: Callable[[], Result]) -> Result:
        """Runs one of the queries without blocking the event loop, and keeps no connection afterwards."""


async def in_daemon_thread(function: Callable[[], Result]) -> Result:
    """Like `asyncio.to_thread`, but a database that hangs does not keep the program from ending."""
    future: Future[Result] = Future()

    def run() -> None:
        if future.set_running_or_notify_cancel():
            try:
                future.set_result(function())
            except BaseException as error:
                future.set_exception(error)

    start_thread("simpul-outbox", run)
    return await asyncio.wrap_future(future)

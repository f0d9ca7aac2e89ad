"""Warns of rows that are written to another table than the one which the relay reads."""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextvars import Context

from simpul.common.process import start_thread
from simpul.outbox import in_tests
from simpul.outbox.failures import described

SCHEMA_QUERIES = {
    "postgresql": (
        "SELECT (SELECT nspname FROM pg_catalog.pg_class own JOIN pg_catalog.pg_namespace n ON n.oid = relnamespace "
        "WHERE own.oid = to_regclass(quote_ident({table})) "
        "AND EXISTS (SELECT 1 FROM pg_catalog.pg_class other WHERE relname = own.relname AND other.oid <> own.oid))"
    ),
    **dict.fromkeys(("mysql", "mariadb"), "SELECT NULLIF(DATABASE(), {database})"),
}
"""The schema that a connection has chosen for the table with `search_path` or `USE`. NULL if there was no choice."""
_PROBE_WAIT_S = 5.0
_log = logging.getLogger("simpul")


class LocationCheck:
    """`relay_schema` runs the schema query on a new connection. `advice` ends the warning.

    A difference is no error: two URLs may name one database, and a test has a database of its own.
    """

    def __init__(self, relay_schema: Callable[[], str | None], advice: str) -> None:
        self._relay_schema = relay_schema
        self._advice = advice
        self._checked: set[str | None] = {None}
        self._has_warned = False

    def compare(self, written: str, read: str) -> None:
        if written != read and not self._has_warned and not in_tests.is_recording():
            self._has_warned = True
            _log.warning(
                "A transaction has added jobs to the outbox in %s, but its relay reads %s. Unless that is the same "
                "table, these jobs may never run, and their rows stay. %s This is logged once.",
                written,
                read,
                self._advice,
            )

    def is_unchecked(self, schema: str | None) -> bool:
        return not (schema in self._checked or self._has_warned or in_tests.is_recording())

    def check_schema(self, schema: str | None) -> None:
        """Like a relay, the probe has neither the thread nor the context by which a program chooses its tenant."""
        if self.is_unchecked(schema):
            self._checked.add(schema)
            probe = start_thread("simpul-outbox", Context().run, self._probe, schema)
            probe.join(_PROBE_WAIT_S)

    def _probe(self, written: str) -> None:
        try:
            read = self._relay_schema()
        except Exception as error:
            self.compare(f"the schema {written}", f"a schema that could not be determined ({described(error)})")
        else:
            self.compare(f"the schema {written}", f"the schema {read}" if read else "the default schema")

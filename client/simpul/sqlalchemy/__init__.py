"""Simpul for SQLAlchemy 2: jobs that commit or roll back with a session."""

from importlib.util import find_spec

if find_spec("sqlalchemy") is None:
    raise ModuleNotFoundError(
        "simpul.sqlalchemy needs SQLAlchemy, which is not installed. Install the client with its extra `sqlalchemy`.",
        name="sqlalchemy",
    )

from simpul.sqlalchemy.outbox import Outbox

__all__ = ["Outbox"]

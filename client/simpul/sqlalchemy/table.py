"""The outbox table. It has only SQLAlchemy's own types, so a migration needs no import from Simpul."""

from __future__ import annotations

from typing import Any

from sqlalchemy import VARBINARY, Column, Double, Index, MetaData, PrimaryKeyConstraint, String, Table, Text
from sqlalchemy.dialects.mysql import MEDIUMBLOB
from sqlalchemy.schema import conv

from simpul.outbox.rows import NAME_BYTES_MAX

_MYSQL = "mysql", "mariadb"


def outbox_table(name: str, metadata: MetaData, schema: str | None) -> Table:
    """Times are in seconds since 1970, which no time zone setting affects.

    MySQL gets bytes: as text, the key would be too long, and would ignore case and trailing spaces.
    """
    name_type = String(NAME_BYTES_MAX).with_variant(VARBINARY(NAME_BYTES_MAX), *_MYSQL)
    conventions: Any = metadata.naming_convention
    convention = conventions.get("ix", conventions.get(Index))
    index_name = None if convention and "constraint_name" not in str(convention) else f"ix_{name}_check_at"
    if schema and not metadata.schema:  # pinning an existing table must not rename its index
        (unpinned,) = outbox_table(name, MetaData(naming_convention=conventions), None).indexes
        index_name = conv(str(unpinned.name))
    return Table(
        name,
        metadata,
        Column("topic", name_type),
        Column("id", name_type),
        # Two transactions may enqueue the same id, and neither must fail or wait for the other.
        Column("nonce", String(16)),
        # PostgreSQL's jsonb would reorder keys and refuse NUL characters.
        Column("job", Text().with_variant(MEDIUMBLOB(), *_MYSQL), nullable=False),
        Column("enqueued_at", Double, nullable=False),
        Column("check_at", Double, nullable=False),
        PrimaryKeyConstraint("topic", "id", "nonce"),
        Index(index_name, "check_at"),
        schema=schema,
        keep_existing=True,
    )

"""Finds the rows of SQLAlchemy and SQLModel in a value, and what their JSON lacks. It never queries a database."""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import EnumMeta
from functools import lru_cache, partial
from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin
from uuid import UUID

from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.common.payload.parts import is_model, written_fields
from simpul.common.payload.scan import parts_by_class
from simpul.common.warn_once import warn_once

LOAD_ADVICE = "Call session.refresh(row) after the commit or set expire_on_commit=False, and undefer deferred columns"
_SCALARS = frozenset({str, int, float, bool, type(None), bytes, Decimal, UUID, date, datetime, time, timedelta})


def rows_in(value: Any) -> Iterator[Any]:
    """The rows that have a form in JSON, at any depth: those of SQLModel, and mapped dataclasses."""
    if "sqlalchemy.orm" not in sys.modules or not may_hold_rows(type(value)):
        return
    for kind, parts in parts_by_class(value):
        if hasattr(kind, "__mapper__") and written_fields(kind):
            yield from (part for part in parts if "_sa_instance_state" in vars(part))


def may_hold_rows(kind: Any) -> bool:
    """Whether a value of this type can be a row or contain one."""
    origin, args = get_origin(kind), get_args(kind)
    if args and origin in (Union, UnionType, list, tuple, set, frozenset, dict):
        return any(arg is not ... and may_hold_rows(arg) for arg in args)
    if not isinstance(kind, type):
        return origin is not Literal
    return _class_may_hold_rows(kind)


@lru_cache(maxsize=1024)
def _class_may_hold_rows(kind: Any) -> bool:
    """A model in a field counts as one that may, because the field can hold a subclass."""
    if not is_model(kind):
        return kind not in _SCALARS and not isinstance(kind, EnumMeta)
    annotations = (kind.model_fields[name].annotation for name in written_fields(kind))
    return hasattr(kind, "__mapper__") or not all(map(_is_plain, annotations))


def _is_plain(annotation: Any) -> bool:
    """Whether this is a scalar type, or a collection or union of such types."""
    origin, args = get_origin(annotation), get_args(annotation)
    if args and origin in (Union, UnionType, list, tuple, set, frozenset, dict):
        return all(arg is ... or _is_plain(arg) for arg in args)
    return origin is Literal or isinstance(annotation, EnumMeta) or annotation in tuple(_SCALARS)


def is_saved(row: Any) -> bool:
    """Whether the row is as the database has it, as after a query or a refresh."""
    state = row._sa_instance_state
    return bool(state.has_identity and not state.modified)


def unloaded_columns(row: Any) -> list[str]:
    """The expired or deferred columns that cannot be encoded. Other values than rows have none."""
    state = getattr(row, "__dict__", {}).get("_sa_instance_state")
    if state is None or not state.has_identity:
        return []
    if dataclasses.is_dataclass(row) and state.session is not None and state.async_session is None:
        return []  # a dataclass is encoded through its attributes, which load themselves
    return [name for name in written_fields(state.class_) if name not in vars(row)]


def describe_unloaded(row: Any) -> str | None:
    names = unloaded_columns(row)
    return f"{type(row).__name__} has expired or unloaded columns ({', '.join(names)})" if names else None


def unwritten_attributes(row: Any) -> list[str]:
    """The columns and relationships of a SQLModel row that its JSON lacks, unless its copy has the same values."""
    loaded, state = vars(row), row._sa_instance_state
    relationships = row.__sqlmodel_relationships__
    names = (*type(row).model_fields, *relationships)
    unloaded = [name for name in names if name not in loaded and (state.has_identity or name in state.callables)]
    related = [name for name in relationships if loaded.get(name) not in (None, [], set(), {})]
    fields = type(row).model_fields
    excluded = [
        name for name in fields if fields[name].exclude and loaded.get(name) not in (None, fields[name].default)
    ]
    return unloaded + related + excluded


def leave_unloaded(row: Any, names: Iterable[str], refuse: Callable[[str], None]) -> None:
    """Makes these attributes of a copy call `refuse`, in place of showing a default or an empty relationship."""
    state = row._sa_instance_state
    for name in filter(row.__mapper__.attrs.__contains__, names):
        vars(row).pop(name, None)
        state.callables = {**dict(state.callables), name: partial(_load_in_session, name, refuse)}


def _load_in_session(name: str, refuse: Callable[[str], None], state: Any, passive: Any) -> Any:
    """A loader for one row, like those of `raiseload`. SQLAlchemy also calls it when the attribute is assigned."""
    attributes = sys.modules["sqlalchemy.orm.attributes"]
    if state.transient and passive == attributes.PASSIVE_OFF:
        refuse(name)
    load = state.manager[name].impl.callable_
    return load(state, passive) if load else attributes.ATTR_EMPTY


def refuse_unloaded(model: Any) -> None:
    """Raises TypeError if Pydantic would silently leave out columns of a SQLModel row in a model."""
    if problem := _unloaded_in(model):
        raise as_misfit(TypeError(f"{problem}, which would arrive as their defaults. {LOAD_ADVICE}"))


def warn_of_unloaded(model: Any) -> None:
    if problem := _unloaded_in(model):
        warn_once(problem, "%s, which arrive as their defaults. %s.", problem, LOAD_ADVICE)


def _unloaded_in(model: Any) -> str | None:
    kind: Any = type(model)
    if "sqlmodel" not in sys.modules or not _class_may_hold_rows(kind):
        return None
    return next(filter(None, map(describe_unloaded, rows_in(model))), None)

"""Canonical strings for values: equal values have the same string in every process, and different values differ.

`str()` does not promise that. Two customers may have one name, and a set has another order in each process. Where
`repr()` identifies a value, its text here is the same.
"""

from __future__ import annotations

import dataclasses
import sys
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Collection, Iterable
from datetime import date, datetime, time, timedelta, tzinfo
from enum import Enum
from functools import cached_property, partial
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network
from numbers import Number
from pathlib import PurePath
from types import MappingProxyType, SimpleNamespace
from typing import Any
from uuid import UUID

import msgspec

from simpul.common.arguments.function_checks import signature_of
from simpul.common.payload import plain

_ADDRESSES = (IPv4Address, IPv4Network, IPv6Address, IPv6Network)
_SCALARS = (
    str,
    Number,
    bytes,
    bytearray,
    date,
    time,
    timedelta,
    tzinfo,
    UUID,
    PurePath,
    Enum,
    range,
    type,
    *_ADDRESSES,
)
_BOOKKEEPING = ("__", "_sa_")
"""How the attributes begin that Python, Pydantic and SQLAlchemy add to an object."""
Text = Callable[[Any], str]
"""Makes the text of a part of a value."""


class Unidentified(Exception):
    """No canonical string is known for this value."""


def is_scalar(value: object) -> bool:
    """Whether the usual text of a value identifies it."""
    if isinstance(value, Enum):
        return sum(format(member) == format(value) for member in type(value)) <= 1
    return value is None or isinstance(value, _SCALARS)


def is_row(value: object) -> bool:
    """Whether this is an instance of a Django model, or a lazy object for one, as `request.user`."""
    return isinstance(value, getattr(sys.modules.get("django.db.models.base"), "Model", ()))


def zone_of(value: object) -> str:
    """What the usual text of a time lacks, as "[Europe/London]": a zone whose offset changes. Raises Unidentified."""
    zone = value.tzinfo if isinstance(value, (datetime, time)) else None
    if zone is None or zone.utcoffset(None) is not None:
        return ""
    if " at 0x" in str(zone):
        raise Unidentified(f"a {type(zone).__name__}")
    return f"[{zone}]"


def identity_of(value: object) -> str:
    """Raises Unidentified."""
    return _unless_endless(_identity, value)


def in_order(value: object) -> str:
    """The fields and items of a value, with sets and dictionaries in order. Raises Unidentified."""
    return _unless_endless(_shown, value)


def _unless_endless(text: Text, value: object) -> str:
    try:
        return text(value)
    except RecursionError:
        raise Unidentified(f"a {type(value).__name__} that contains itself") from None


def _identity(value: object) -> str:
    return _text(value, _identity)


def _shown(value: object) -> str:
    return _text(value, _shown)


def _text(value: Any, text: Text) -> str:
    if isinstance(value, Enum):
        return f"<{type(value).__name__}.{value.name}: {value.value!r}>"
    if is_scalar(value):
        return repr(plain(value))
    if is_row(value):
        if value.pk is None:
            raise Unidentified(f"a {value._meta.label} that is not saved")
        using = "" if value._state.db in (None, "default") else f", using={value._state.db!r}"
        return f"{value._meta.concrete_model._meta.label}({text(value.pk)}{using})"
    return _collection(value, text) or _record(value, text)


def _collection(value: Any, text: Text) -> str | None:
    """Subclasses are left out, because they may have more than their items."""
    kind, rank = type(value), partial(_rank, text)
    if kind is list:
        return f"[{_listed(value, text)}]"
    if kind is tuple:
        return f"({_listed(value, text)}{',' if len(value) == 1 else ''})"
    if kind in (set, frozenset):
        return f"{{{_listed(sorted(value, key=rank), text)}}}" if value else "set()"
    if kind in (dict, defaultdict, Counter, MappingProxyType):
        return f"{{{', '.join(f'{text(key)}: {text(value[key])}' for key in sorted(value, key=rank))}}}"
    if kind in (deque, OrderedDict):
        return f"{kind.__name__}([{_listed(value if kind is deque else value.items(), text)}])"
    return None


def _listed(values: Iterable[object], text: Text) -> str:
    return ", ".join(map(text, values))


def _rank(text: Text, value: object) -> tuple[bool, float, str]:
    """An order for values of any type, in which integers have their usual one."""
    return (False, value, "") if isinstance(value, int) else (True, 0, text(value))


def _record(value: Any, text: Text) -> str:
    kind = type(value)
    names: Collection[str]
    if dataclasses.is_dataclass(kind):
        names = [field.name for field in dataclasses.fields(kind) if field.repr or field.compare]
    elif hasattr(kind, "__attrs_attrs__"):
        names = [field.name for field in kind.__attrs_attrs__ if field.repr or field.eq]
    elif isinstance(value, msgspec.Struct):
        names = value.__struct_fields__
    elif isinstance(value, tuple) and hasattr(kind, "_fields"):
        names = kind._fields
    elif hasattr(kind, "model_dump_json"):
        names = [*kind.model_fields, *sorted(value.model_extra or ()), *sorted(value.__pydantic_private__ or ())]
    elif kind is SimpleNamespace:
        names = sorted(vars(value))
    else:
        raise Unidentified(f"a {kind.__name__}")
    name = kind.__qualname__ if dataclasses.is_dataclass(kind) else kind.__name__
    parts = [f"{field}={text(getattr(value, field, None))}" for field in names]
    if text is _identity:
        parts += _unshown(value, names)
    return f"{name}({', '.join(parts)})"


def _unshown(value: Any, shown: Collection[str]) -> list[str]:
    """What distinguishes a record from others with the same fields."""
    kind = type(value)
    if hasattr(kind, "model_dump_json"):
        unset = [name for name in kind.model_fields if name not in value.model_fields_set]
        return [f"<unset {' '.join(unset)}>"] if unset else []
    declared = [field.name for field in dataclasses.fields(kind)] if dataclasses.is_dataclass(kind) else []
    declared += [field.name for field in getattr(kind, "__attrs_attrs__", ())]
    others = {
        name
        for name in (*declared, *getattr(value, "__dict__", ()))
        if name not in shown
        and not name.startswith(_BOOKKEEPING)
        and not isinstance(getattr(kind, name, None), cached_property)
    }
    if others and {*signature_of(kind).parameters} <= {*declared, *shown}:
        # It is made from its fields alone. What it computes from them, or declares not to matter, says nothing more.
        computes = hasattr(kind, "__post_init__") or hasattr(kind, "__attrs_post_init__")
        others = set() if computes else others.difference(declared)
    return [f"{name}={_identity(getattr(value, name, None))}" for name in sorted(others)]

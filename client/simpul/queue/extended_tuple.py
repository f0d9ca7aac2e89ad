"""Lets a public named tuple gain attributes. Programs unpack the tuple, so it cannot gain items."""

from __future__ import annotations

from typing import Any, Self


class ExtendedTuple:
    """The first base of a named tuple's subclass. `_asdict` and `_replace` then cover the attributes of that class."""

    def _asdict(self) -> dict[str, Any]:
        names = (name for base in reversed(type(self).__mro__) for name in getattr(base, "__annotations__", ()))
        record: Any = self
        items = dict(zip(record._fields, record, strict=True))
        return {name: items[name] if name in items else getattr(self, name) for name in names}

    def _replace(self, /, **changes: Any) -> Self:
        values = self._asdict() | changes
        kind: Any = type(self)
        changed: Self = kind._make(values.pop(name) for name in kind._fields)
        vars(changed).update(values)
        return changed

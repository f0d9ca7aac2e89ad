"""What a replayed error has in place of its objects. They refuse each use that needs more than the journal has."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from types import FunctionType
from typing import Any, NoReturn

OnLost = Callable[[str], NoReturn]
"""Gets the path of a value that is not stored, such as `error.response.text`, when that is used."""


class StandIn:
    """Takes the place of an object, such as an HTTP response. `kind` is the object's class, if that is known."""

    def __init__(self, path: str, on_lost: OnLost, fields: dict[str, Any], kind: type | None = None) -> None:
        vars(self).update(fields, _path=path, _on_lost=on_lost, _kind=kind)

    def __repr__(self) -> str:
        return f"<{self._path}, not stored>"

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):  # debuggers and error reporters probe for such names
            raise AttributeError(name)
        if isinstance(getattr(self._kind, name, None), property):
            with suppress(Exception, _Missing):
                return getattr(_StoredFields(self), name)
        return self._on_lost(f"{self._path}.{name}")

    def __bool__(self) -> bool:
        if hasattr(self._kind, "__bool__"):
            with suppress(Exception, _Missing):
                return bool(_StoredFields(self).__bool__())
        elif self._kind is not None and not hasattr(self._kind, "__len__"):
            return True
        return self._refuse()

    def _refuse(self, *_: object) -> NoReturn:
        on_lost: OnLost = self._on_lost
        on_lost(self._path)

    __eq__ = __hash__ = __lt__ = __le__ = __gt__ = __ge__ = _refuse
    __len__ = __iter__ = __contains__ = __getitem__ = __call__ = __enter__ = __exit__ = _refuse
    __index__ = __float__ = __add__ = __radd__ = __mod__ = _refuse


class LostValue(StandIn):
    """Takes the place of a value that is not stored at all. It may have been a text, so `str` is refused too."""

    __str__ = StandIn._refuse


class Text(str):
    """Takes the place of a lazy translation, or of a text with attributes, such as `ErrorDetail` of REST framework."""


class Headers(dict[str, Any]):
    """A dictionary whose keys ignore case."""

    def _spelling(self, key: Any) -> Any:
        return next((known for known in self if str(known).lower() == str(key).lower()), key)

    def __getitem__(self, key: str) -> Any:
        return super().__getitem__(self._spelling(key))

    def __contains__(self, key: object) -> bool:
        return super().__contains__(self._spelling(key))

    def get(self, key: str, default: Any = None) -> Any:
        return super().get(self._spelling(key), default)


class _Missing(BaseException):
    """A property has read a field that is not stored. Neither `hasattr` nor a handler in the property catches this."""


class _StoredFields:
    """The `self` with which a property of a stand-in is computed, such as `response.is_client_error`."""

    def __init__(self, stand_in: StandIn) -> None:
        self._stand_in = stand_in

    def __getattribute__(self, name: str) -> Any:
        fields = vars(object.__getattribute__(self, "_stand_in"))
        if name in fields and not name.startswith("_"):
            return fields[name]
        member = next((vars(kind)[name] for kind in fields["_kind"].__mro__ if name in vars(kind)), None)
        if isinstance(member, property) and member.fget is not None:
            return member.fget(self)
        if isinstance(member, FunctionType):
            return partial(member, self)
        raise _Missing

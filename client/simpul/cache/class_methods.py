"""Finds the class for `Shop.page.invalidate(2)`, where `page` is a cached class method.

Since Python 3.13, `classmethod` does not bind the object that it wraps, and never tells that object its class.
"""

from __future__ import annotations

import inspect
from collections.abc import Iterator, Mapping
from typing import Any


def class_of(cached: Any) -> type | None:
    """The class that defines this function as a class method, if there is one."""
    class_name = getattr(cached, "__qualname__", "").rpartition(".")[0]
    if not class_name or class_name.endswith("<locals>"):
        return None
    for candidate in with_subclasses(object):
        if candidate.__qualname__ == class_name:
            methods = [member.__func__ for member in vars(candidate).copy().values() if type(member) is classmethod]
            if any(inspect.unwrap(method, stop=lambda inner: inner is cached) is cached for method in methods):
                return candidate
    return None


def with_subclasses(base: type) -> Iterator[type]:
    pending, seen = [base], set()
    while pending:
        found = pending.pop()
        if id(found) not in seen:  # a metaclass may make its classes unhashable
            seen.add(id(found))
            pending += type.__subclasses__(found)
            yield found


def possible_arguments(
    owner: type, signature: inspect.Signature, args: tuple[Any, ...], kwargs: Mapping[str, Any]
) -> list[tuple[Any, ...]]:
    """The calls that `invalidate(*args, **kwargs)` may mean. Without a class, these are those of all subclasses."""

    def fits(*arguments: Any) -> bool:
        try:
            signature.bind(*arguments, **kwargs)
        except TypeError:
            return False
        return True

    if not fits(owner, *args):
        return [args]
    calls = [(subclass, *args) for subclass in with_subclasses(owner)]
    if args and fits(*args):
        if owner in (args[0] if isinstance(args[0], type) else type(args[0])).__mro__:
            return [args]
        if args[0] is None:  # it may stand for a class that the key ignores
            calls.append(args)
    return calls

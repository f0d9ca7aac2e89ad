"""`functools.cached_property` as it is from Python 3.12 on, without a mutex.

On 3.11 all objects of a class share one. If a daemon thread stops while it holds that mutex, a finalizer hangs.
"""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING, Any, TypeVar

Value = TypeVar("Value")


class cached_property(functools.cached_property[Value]):
    """Concurrent threads may each compute the value. They all get the one that was stored first."""

    if not TYPE_CHECKING:  # the inherited signatures are more precise

        def __get__(self, instance: Any, owner: type | None = None) -> Any:
            if instance is None:
                return self
            return vars(instance).setdefault(self.attrname, self.func(instance))

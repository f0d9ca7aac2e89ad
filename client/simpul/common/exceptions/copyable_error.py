"""Lets `pickle` and `copy` restore an exception whose constructor does not take its `args`."""

from __future__ import annotations

import copyreg
from typing import Any


def reduce_without_init(error: BaseException) -> tuple[Any, ...]:
    """A `__reduce__` that restores the attributes, and does not call `__init__`."""
    return vars(copyreg)["__newobj__"], (type(error),), {**vars(error), "args": error.args}

"""Finds the decorators of a task that may treat its arguments differently than its signature says.

With `functools.wraps`, the signature is that of the innermost function.
"""

from __future__ import annotations

import dis
import inspect
from collections.abc import Callable, Iterator
from itertools import pairwise
from types import CodeType
from typing import Any


def decorator_reading(function: Callable[..., Any], keyword: str) -> str | None:
    """The name of a decorator that may look for this argument among the keywords."""
    for code in _wrappers(function):
        named, _, kwargs = inspect.getargs(code)
        if keyword in named[code.co_argcount :] or (keyword not in named and kwargs and _inspects(code, kwargs)):
            return _decorator_name(code)
    return None


def with_decorator_advice(function: Callable[..., Any], error: TypeError) -> str:
    """The text of an error of `Signature.bind`, with advice if a decorator may supply the missing argument."""
    names = " or ".join(map(_decorator_name, _wrappers(function)))
    if not names or not str(error).startswith("missing"):
        return str(error)
    return (
        f"{error}. If the decorator {names} supplies an argument, make the task a plain function that takes only the "
        "job's arguments and calls the decorated one"
    )


def _wrappers(function: Any) -> Iterator[CodeType]:
    """The outermost first. Simpul's own decorators are left out, because they bind arguments by the signature."""
    while hasattr(function, "__wrapped__"):
        wrapper = function if inspect.isroutine(function) else type(function).__call__
        module = getattr(wrapper, "__globals__", {}).get("__name__", "")
        if hasattr(wrapper, "__code__") and not module.startswith("simpul."):
            yield wrapper.__code__
        function = function.__wrapped__


def _decorator_name(wrapper: CodeType) -> str:
    """The function or class in which the wrapper is defined."""
    return wrapper.co_qualname.rpartition(".")[0].replace(".<locals>", "") or wrapper.co_name


def _inspects(code: CodeType, kwargs: str) -> bool:
    """Whether the code does more with this variable than to pass it on as `**kwargs`."""
    for instruction, following in pairwise(dis.get_instructions(code)):
        operands = instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
        if kwargs in operands and following.opname != "DICT_MERGE":
            return True
    return False

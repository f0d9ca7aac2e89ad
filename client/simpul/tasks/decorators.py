"""Finds the decorators of a task that may treat its arguments differently than its signature says.

With `functools.wraps`, the signature is that of the innermost function.
"""

from __future__ import annotations

import dis
import inspect
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

_BINDING = frozenset({"bind", "bind_partial", "getcallargs"})


class _Wrapper(NamedTuple):
    decorator: str
    function: Any
    args: str | None
    kwargs: str | None
    """The names of its variables for the arguments of the call."""


def reads_keyword(function: Callable[..., Any], keyword: str) -> bool:
    """Whether it is certain that a decorator looks for this argument only among the keywords."""
    for wrapper in _wrappers(function):
        code = wrapper.function.__code__
        named = inspect.getargs(code).args
        if keyword in named[: code.co_argcount] or not _BINDING.isdisjoint(code.co_names):
            return False  # it may pass the argument on by name
        if (keyword in named or _looks_up(wrapper, keyword)) and _only_forwards_args(wrapper):
            return True
    return False


def with_decorator_advice(function: Callable[..., Any], error: TypeError) -> str:
    """The text of an error of `Signature.bind`, with advice if a decorator may supply the missing argument."""
    names = " or ".join(wrapper.decorator for wrapper in _wrappers(function))
    if not names or not str(error).startswith("missing"):
        return str(error)
    return (
        f"{error}. If the decorator {names} supplies an argument, make the task a plain function that takes only the "
        "job's arguments and calls the decorated one"
    )


def _wrappers(function: Any) -> Iterator[_Wrapper]:
    """The outermost first. Simpul's own decorators are left out, because they bind arguments by the signature."""
    while hasattr(function, "__wrapped__"):
        of_wrapt = getattr(function, "_self_wrapper", None) if _is_of_wrapt(function) else None
        called = of_wrapt or function
        wrapper = called if inspect.isroutine(called) else type(called).__call__
        module = getattr(wrapper, "__globals__", {}).get("__name__", "")
        if hasattr(wrapper, "__code__") and not module.startswith("simpul."):
            code = wrapper.__code__
            named, args, kwargs = inspect.getargs(code)
            if of_wrapt and code.co_argcount >= 4:  # (wrapped, instance, args, kwargs)
                args, kwargs = named[code.co_argcount - 2 : code.co_argcount]
            decorator = code.co_qualname.rpartition(".")[0].replace(".<locals>", "") or code.co_name
            yield _Wrapper(decorator, wrapper, args, kwargs)
        function = function.__wrapped__


def _is_of_wrapt(function: Any) -> bool:
    """Its proxies pretend to be the function that they wrap."""
    return type(function) is not function.__class__


def _looks_up(wrapper: _Wrapper, keyword: str) -> bool:
    """Whether the code has `kwargs[keyword]`, `kwargs.get(keyword)` or `kwargs.pop(keyword)`."""
    function = wrapper.function
    variables = {("LOAD_GLOBAL", name): function.__globals__.get(name) for name in function.__code__.co_names}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with suppress(ValueError):  # an empty cell
            variables["LOAD_DEREF", name] = cell.cell_contents

    def is_keyword(instruction: dis.Instruction) -> bool:
        operation, operand = instruction.opname, instruction.argval
        value = operand if operation == "LOAD_CONST" else variables.get((operation, operand))
        return type(value) is str and value == keyword

    code = list(dis.get_instructions(function.__code__))
    for first, second, third in zip(code, code[1:], code[2:], strict=False):
        is_method = second.argval in ("get", "pop") and is_keyword(third)
        is_subscript = is_keyword(second) and (third.opname == "BINARY_SUBSCR" or third.argrepr == "[]")
        if _loads(first, wrapper.kwargs) and (is_method or is_subscript):
            return True
    return False


def _only_forwards_args(wrapper: _Wrapper) -> bool:
    """A wrapper that does more with the positional arguments than `*args` may find the argument there."""
    code = list(dis.get_instructions(wrapper.function.__code__))
    uses = sum(_loads(instruction, wrapper.args) for instruction in code)
    return uses <= sum(instruction.opname == "CALL_FUNCTION_EX" for instruction in code)


def _loads(instruction: dis.Instruction, variable: str | None) -> bool:
    operands = instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
    return ("LOAD_FAST" in instruction.opname or instruction.opname == "LOAD_DEREF") and variable in operands

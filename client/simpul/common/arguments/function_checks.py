"""Checks functions that users decorate: can a client call them, and know when their work is done?"""

from __future__ import annotations

import asyncio
import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import AsyncContextDecorator, ContextDecorator
from functools import partial
from types import AsyncGeneratorType, GeneratorType
from typing import Any, TypeVar

from simpul.common.exceptions.misfit_errors import as_misfit

if sys.version_info >= (3, 14):
    import annotationlib

Value = TypeVar("Value")
_LAZY_RESULTS = (GeneratorType, AsyncGeneratorType, ContextDecorator, AsyncContextDecorator)
_HAS_YIELD = (
    "%s() has a yield, so its body has not run when the call returns, and no lock or job covers it. Do the work in a "
    "function without yield, or take the lock in its body: `with sp.lock(name):`."
)


def require_blocking(function: Callable[..., Any]) -> None:
    """Raises TypeError if a call of the function would only return something that does the work later."""
    _refuse_generator(function)
    if _is_async(function):
        raise TypeError(f"{_name(function)} is async: use AsyncSimpul, or a function without async")


def require_async(function: Callable[..., Any]) -> None:
    """Raises TypeError for a function that cannot be awaited."""
    _refuse_generator(function)
    # A decorator from another package may return a plain function that calls the async one.
    if not any(map(_is_async, layers(function))):
        raise TypeError(f"{_name(function)} is not async: use Simpul, or make it `async def`")


def require_handler(function: Callable[..., Any]) -> None:
    """Raises TypeError for a worker's function that cannot be called with a message and nothing else."""
    if not callable(function):
        raise TypeError(f"worker: {function!r} is not a function. Name the options, as in worker(concurrency=20)")
    try:
        signature = signature_of(function)
    except ValueError:
        return  # a function in C may have none
    try:
        signature.bind(None)
    except TypeError:
        raise TypeError(
            f"{_name(function)}{signature}: a worker gets one argument, the message. What was published is its `data`"
        ) from None


def signature_of(function: Callable[..., Any]) -> inspect.Signature:
    """Like `inspect.signature`, which since Python 3.14 raises NameError if an annotation is not defined yet."""
    if sys.version_info >= (3, 14):
        return inspect.signature(function, annotation_format=annotationlib.Format.FORWARDREF)
    return inspect.signature(function)


def innermost(function: Any) -> Any:
    """The function below all decorators, partials, bound methods and callable objects."""
    *_, last = layers(function)
    return last


def layers(function: Any) -> Iterator[Any]:
    """The callable and all that it wraps, the outermost first."""
    yield function
    if _is_wrapper(function):
        yield from layers(function.__wrapped__)
    elif isinstance(function, partial):
        yield from layers(function.func)
    elif inspect.ismethod(function):
        yield from layers(function.__func__)
    elif callable(function) and not isinstance(function, type) and inspect.isfunction(type(function).__call__):
        yield from layers(type(function).__call__)


def _is_wrapper(function: Any) -> bool:
    """An object with `__getattr__`, such as the method of an RPC client, may invent any attribute or raise anything."""
    try:
        return inspect.unwrap(function) is not function
    except Exception:
        return False


def finished(function: Callable[..., Any], value: Value) -> Value:
    """Returns the result of a blocking function. Raises TypeError if its body has not run."""
    if inspect.iscoroutine(value):
        value.close()
        raise TypeError(f"{_name(function)} returned a coroutine, which nobody awaits: use AsyncSimpul")
    # The call has only created the generator of a function with `yield`, as through a decorator.
    if issubclass(type(value), _LAZY_RESULTS) and has_yield(innermost(function)):
        raise as_misfit(TypeError(_HAS_YIELD % _name(function)))
    return value


def refuse_generator_callback(argument: str, callback: Callable[..., Any] | None) -> None:
    """Raises TypeError for a callback with `yield`, because nothing iterates its result."""
    if callback is not None and any(map(has_yield, _callables(callback))):
        problem = f"{argument}: {_name(callback)}() has a yield, so its body would never run."
        raise as_misfit(TypeError(f"{problem} Pass a function without yield."))


def counts_as_async(function: Value) -> Value:
    """Marks a callable that returns a coroutine, so that frameworks and mocks know to await it."""
    if sys.version_info >= (3, 12):
        inspect.markcoroutinefunction(function)
    else:
        vars(function)["_is_coroutine"] = vars(asyncio.coroutines)["_is_coroutine"]
    return function


def _is_async(function: Callable[..., Any]) -> bool:
    return any(map(inspect.iscoroutinefunction, _callables(function)))


def has_yield(function: Callable[..., Any]) -> bool:
    return inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function)


def _refuse_generator(function: Callable[..., Any]) -> None:
    if any(map(has_yield, _callables(function))):
        raise TypeError(f"{_name(function)} has a yield, so calling it does no work yet: return a list instead")


def _callables(function: Callable[..., Any]) -> tuple[Any, Any]:
    """The function and its `__call__`, because an object can be callable, too."""
    return function, getattr(function, "__call__", None)  # noqa: B004


def _name(function: Callable[..., Any]) -> str:
    return getattr(function, "__name__", None) or repr(function)

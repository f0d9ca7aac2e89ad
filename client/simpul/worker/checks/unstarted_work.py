"""Refuses what a worker's function has returned instead of doing its work. An ack would drop that work."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from contextlib import AsyncContextDecorator, ContextDecorator
from types import AsyncGeneratorType, CoroutineType, GeneratorType
from typing import Any

from simpul.common.arguments.function_checks import has_yield, innermost
from simpul.queue.failure import Reject

_LAZY_TYPES = (GeneratorType, AsyncGeneratorType, CoroutineType, map, filter, ContextDecorator, AsyncContextDecorator)


class UnstartedWork(Reject):
    """A retry could not help, and would repeat whatever the function did before it returned."""

    is_misfit = True


def require_started(function: Callable[..., Any], result: object) -> None:
    """Raises UnstartedWork. It evaluates no lazy object, such as a proxy."""
    if result is not None and issubclass(type(result), _LAZY_TYPES) and (problem := _problem_of(function, result)):
        if type(result) is CoroutineType:
            result.close()  # or Python would warn that it was never awaited
        raise UnstartedWork(f"the function has returned {problem}")


def _problem_of(function: Callable[..., Any], result: Any) -> str | None:
    if inspect.iscoroutine(result):
        is_unstarted = inspect.getcoroutinestate(result) == inspect.CORO_CREATED
        advice = "Await it in an async function of AsyncSimpul"
        return f"the coroutine {result.__name__}, whose body has not run. {advice}" if is_unstarted else None
    if isinstance(result, map | filter):
        return f"a {type(result).__name__} object, which nobody iterates. Do the work in a loop"
    if inspect.isgenerator(result):
        is_unstarted = inspect.getgeneratorstate(result) == inspect.GEN_CREATED
    elif inspect.isasyncgen(result):
        is_unstarted = result.ag_frame is not None
    else:  # as from @contextmanager
        is_unstarted = has_yield(innermost(function))
    return "a generator whose body has not run. Do the work without yield, or iterate it" if is_unstarted else None

"""Requests that need several calls to Redis.

A refusal with `retry` = `later` or `no` promises that the request changed nothing. So if one call of a request may have
changed something and a later one is refused, the client gets OutcomeUnknown instead.
"""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Iterable
from contextlib import closing
from types import TracebackType
from typing import Any, TypeVar

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.errors import SimpulError

Value = TypeVar("Value")


class Changes:
    """Tracks whether a request has changed something. Its calls are made one after the other, in a `with` block of this
    object.
    """

    def __init__(self, *, are_made: bool = False) -> None:
        self.are_made = are_made

    def note(self) -> None:
        """Record that a call has changed something."""
        self.are_made = True

    def __enter__(self) -> Changes:
        return self

    def __exit__(self, _: type[BaseException] | None, failure: BaseException | None, __: TracebackType | None) -> None:
        if self.are_made and promises_no_change(failure):
            raise _partly_done(failure) from failure


async def all_at_once(calls: Iterable[Coroutine[Any, Any, Value]]) -> list[Value]:
    """Makes calls at the same time, and returns their replies in order. A single call needs no task.

    Raises their errors, or OutcomeUnknown if only some of them were refused.
    """
    waiting = list(calls)
    if len(waiting) == 1:
        return [await waiting[0]]
    results = await asyncio.gather(*waiting, return_exceptions=True)
    replies = [result for result in results if not isinstance(result, BaseException)]
    failures = [result for result in results if isinstance(result, BaseException)]
    # If any error does not promise that nothing was changed, that one is raised.
    for failure in sorted(failures, key=promises_no_change):
        if replies and promises_no_change(failure):
            raise _partly_done(failure) from failure
        raise failure
    return replies


def promises_no_change(failure: BaseException | None) -> bool:
    """Whether this error promises the client that nothing was changed."""
    return isinstance(failure, SimpulError) and failure.changed_nothing


def _partly_done(failure: BaseException | None) -> OutcomeUnknown:
    assert isinstance(failure, SimpulError)  # noqa: S101 - others promise nothing
    cause = failure.detail.removesuffix(" Nothing was changed.").removesuffix(" The request was not sent.")
    return OutcomeUnknown(reason=f"it was only partly applied: {cause.rstrip('.')}")


async def few_at_a_time(calls: Iterable[Coroutine[Any, Any, Value]], at_once_max: int) -> list[Value]:
    """Makes calls that only read, at most `at_once_max` at a time, and returns their replies in order. Raises the first
    error.
    """
    semaphore = asyncio.Semaphore(at_once_max)

    async def limited(call: Coroutine[Any, Any, Value]) -> Value:
        with closing(call):  # if it is cancelled before it begins, Python would warn that it was never awaited
            async with semaphore:
                return await call

    return await asyncio.gather(*(limited(call) for call in calls))

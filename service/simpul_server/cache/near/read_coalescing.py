"""Lets concurrent identical reads share one call to Redis."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

from simpul_server.errors import SimpulError

Key = TypeVar("Key")
Result = TypeVar("Result")


class _Readers(Generic[Result]):
    """The current readers of one key, and the result of their latest call."""

    __slots__ = ("calls_started", "count", "lock", "result", "result_of_call")

    def __init__(self) -> None:
        self.count = 0
        self.lock = asyncio.Lock()
        self.calls_started = 0
        self.result_of_call = 0
        """Number of the call to which `result` belongs."""
        self.result: Result | SimpulError


class ReadCoalescer(Generic[Key, Result]):
    """Makes one call at a time for each key. Readers that arrive during a call share the next one.

    So a result is never older than its request, and no reader waits for more than two calls.
    """

    def __init__(self) -> None:
        self._pending: dict[Key, _Readers[Result]] = {}

    async def read(self, key: Key, call: Callable[[], Awaitable[Result]]) -> tuple[Result, bool]:
        """Return the result, and whether it comes from the reader's own call. Errors are shared like results."""
        readers = self._pending.setdefault(key, _Readers())
        readers.count += 1
        started_before = readers.calls_started
        try:
            async with readers.lock:
                is_own = readers.result_of_call <= started_before
                if is_own:
                    readers.calls_started += 1
                    try:
                        readers.result = await call()
                    except SimpulError as error:
                        readers.result = error
                    readers.result_of_call = readers.calls_started
                if isinstance(readers.result, SimpulError):
                    raise readers.result.with_traceback(None)
                return readers.result, is_own
        finally:
            readers.count -= 1
            if not readers.count:
                del self._pending[key]

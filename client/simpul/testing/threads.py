"""The threads of `drain` and `adrain`. A test may patch `threading.Thread`, or fill its loop's default executor."""

from __future__ import annotations

import asyncio
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import copy_context
from typing import Generic, TypeVar

Result = TypeVar("Result")

_POOL_FULL_AFTER_S = 1.0


class UnpatchedThread(threading.Thread):
    """The class and its `start` as they were before the test. `join` hangs if gevent has patched threads since."""

    start = threading.Thread.start


class _Call(Generic[Result]):
    """A call in the caller's context. Only the first thread that takes it runs it."""

    def __init__(self, function: Callable[..., Result], *args: object) -> None:
        self._function, self._args = function, args
        self._context = copy_context()
        self.taken = threading.Lock()
        self.outcome: Future[Result] = Future()

    def run(self) -> None:
        if self.taken.acquire(blocking=False) and self.outcome.set_running_or_notify_cancel():
            try:
                self.outcome.set_result(self._context.run(self._function, *self._args))
            except BaseException as error:
                self.outcome.set_exception(error)

    def start_thread(self) -> Future[Result]:
        UnpatchedThread(target=self.run, name="simpul-drain").start()
        return self.outcome


def start_call(function: Callable[..., Result], *args: object) -> Future[Result]:
    """Calls a function in a new thread."""
    return _Call(function, *args).start_thread()


def in_new_thread(function: Callable[..., Result], *args: object) -> asyncio.Future[Result]:
    return asyncio.wrap_future(start_call(function, *args))


class JobThread:
    """Runs the blocking jobs of one `adrain` where the test runs its own blocking code, because a database connection
    may belong to that thread. That is Django's thread, or else the loop's default executor unless it is full.
    """

    def __init__(self) -> None:
        self._is_pool_full = False

    async def run(self, function: Callable[[], Result]) -> Result:
        if "django.db" in sys.modules:
            from asgiref.sync import sync_to_async  # noqa: PLC0415 - Django requires it

            return await sync_to_async(function)()
        if self._is_pool_full:
            return await in_new_thread(function)
        loop, call = asyncio.get_running_loop(), _Call(function)
        loop.run_in_executor(None, call.run)
        fallback = loop.call_later(_POOL_FULL_AFTER_S, self._start_if_queued, call)
        try:
            return await asyncio.wrap_future(call.outcome)
        finally:
            fallback.cancel()

    def _start_if_queued(self, call: _Call[Result]) -> None:
        if not call.taken.locked():
            self._is_pool_full = True
            call.start_thread()

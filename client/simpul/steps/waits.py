"""Logic of a job's steps that is written once, for threads and for async code.

A flow is a generator like `Steps`, which may also yield waits. A `Driver` performs what it yields, and passes the
outcome back or raises the error in the flow.
"""

from __future__ import annotations

import asyncio
import inspect
import math
import threading
import time
from collections.abc import Callable, Generator
from contextlib import suppress
from contextvars import Context, copy_context
from typing import Any, NamedTuple, TypeVar, cast

from simpul.common.clock import steady_s
from simpul.transport.call import Call

_LOOP_ITERATIONS = 20
"""Enough for a result or an error to pass through nested calls of `gather`, `wait_for` and task groups."""

Result = TypeVar("Result")


class Wait(NamedTuple):
    """Waits until a condition holds, or for the timeout. The condition is checked again after each `Driver.notify`."""

    until: Callable[[], object]
    timeout_s: float = math.inf


class LetOthersRun(NamedTuple):
    """Gives other tasks some iterations of the event loop, or other threads this many seconds."""

    thread_s: float


class Shielded(NamedTuple):
    """A flow that continues if the caller is cancelled. `on_end` is called however it ends."""

    flow: Flow[Any]
    on_end: Callable[[], None]


Flow = Generator[Call | Wait | LetOthersRun | Shielded, Any, Result]


class Driver:
    """Runs flows that share state, in any threads and event loops. The client may be blocking or async."""

    __slots__ = ("_client", "_is_async", "_shielded", "_waiters")

    def __init__(self, client: Any) -> None:
        self._client = client
        self._is_async: bool | None = None
        self._waiters: list[tuple[Callable[[], object], Context, Callable[[], None]]] = []
        self._shielded: set[asyncio.Future[Any]] = set()
        """An event loop has only weak references to its tasks."""

    @property
    def has_async_client(self) -> bool:
        if self._is_async is None:  # most jobs have no steps, and never ask
            self._is_async = inspect.iscoroutinefunction(self._client._run)
        return self._is_async

    def notify(self) -> None:
        """Wakes only those whose condition holds, because a thousand steps may wait in turn."""
        for until, context, wake in self._waiters.copy():
            with suppress(IndexError):  # another thread has just ended that wait
                if context.copy().run(until):
                    wake()

    def run(self, flow: Flow[Result]) -> Result:
        try:
            effect = next(flow)
            while True:
                try:
                    outcome = self._perform(effect)
                except BaseException as error:
                    effect = flow.throw(error)
                else:
                    effect = flow.send(outcome)
        except StopIteration as end:
            return cast(Result, end.value)

    async def run_async(self, flow: Flow[Result]) -> Result:
        try:
            effect = next(flow)
            while True:
                try:
                    outcome = await self._perform_async(effect)
                except BaseException as error:
                    effect = flow.throw(error)
                else:
                    effect = flow.send(outcome)
        except StopIteration as end:
            return cast(Result, end.value)

    def _perform(self, effect: Call | Wait | LetOthersRun | Shielded) -> Any:
        if isinstance(effect, Call):
            return self._client._call(effect)
        if isinstance(effect, Wait):
            return self._wait(effect)
        if isinstance(effect, LetOthersRun):
            return time.sleep(effect.thread_s)
        try:
            return self.run(effect.flow)
        finally:
            effect.on_end()

    async def _perform_async(self, effect: Call | Wait | LetOthersRun | Shielded) -> Any:
        if isinstance(effect, Call):
            return await self._client._call(effect)
        if isinstance(effect, Wait):
            return await self._wait_async(effect)
        if isinstance(effect, Shielded):
            return await self._shield(effect)
        for _ in range(_LOOP_ITERATIONS):
            await asyncio.sleep(0)
        return None

    def _wait(self, wait: Wait) -> None:
        ends_at, changed = steady_s() + wait.timeout_s, threading.Event()
        self._waiters.append(waiter := (wait.until, copy_context(), changed.set))
        try:
            while not wait.until() and (left_s := ends_at - steady_s()) > 0:
                changed.wait(min(left_s, threading.TIMEOUT_MAX))
                changed.clear()
        finally:
            self._waiters.remove(waiter)

    async def _wait_async(self, wait: Wait) -> None:
        if wait.until():
            return
        ends_at, changed, loop = steady_s() + wait.timeout_s, asyncio.Event(), asyncio.get_running_loop()

        def wake() -> None:
            with suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(changed.set)

        self._waiters.append(waiter := (wait.until, copy_context(), wake))
        try:
            while not wait.until() and (left_s := ends_at - steady_s()) > 0:
                with suppress(TimeoutError):
                    async with asyncio.timeout(None if left_s == math.inf else left_s):
                        await changed.wait()
                changed.clear()
        finally:
            self._waiters.remove(waiter)

    async def _shield(self, effect: Shielded) -> Any:
        """Flows send requests only from here, because an async function may have a blocking client, as in Django."""
        loop, is_async = asyncio.get_running_loop(), self.has_async_client
        ended = loop.create_future()

        def on_done(future: asyncio.Future[Any]) -> None:
            self._shielded.discard(future)
            if is_async:
                effect.on_end()
            if not future.cancelled():
                future.exception()  # if the caller was cancelled, the flow has recorded what matters
            if not ended.done():
                ended.set_result(None)

        future: asyncio.Future[Any] = (
            loop.create_task(self.run_async(effect.flow))
            if is_async
            else loop.run_in_executor(None, copy_context().run, self._perform, effect)
        )
        self._shielded.add(future)
        future.add_done_callback(on_done)
        try:
            await ended
            return future.result()
        finally:
            del future  # its error refers to this frame

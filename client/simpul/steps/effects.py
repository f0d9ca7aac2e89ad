"""The effects with which the flows of a job's steps wait for each other, in any threads and event loops."""

from __future__ import annotations

import asyncio
import math
import threading
from collections.abc import Callable
from functools import partial
from typing import Any, Generic, NamedTuple

from simpul.common.clock import steady_s
from simpul.common.host.next_iteration import next_iteration
from simpul.common.host.own_threads import in_own_thread
from simpul.tasks.runtime_client import RuntimeClient, is_async_client
from simpul.transport.call import Flow, Result
from simpul.transport.flow_driver import Sleep

LOOP_ITERATIONS = 20
"""Enough for a result or an error to pass through nested calls of `gather`, `wait_for` and task groups."""
_background: set[asyncio.Future[Any]] = set()
"""An event loop has only weak references to its tasks."""
_NO_OUTCOME = object()


class Waiters(dict[Callable[[], None], Callable[[], object]]):
    """For each waiting flow, the function that wakes it and its condition."""

    def notify(self) -> None:
        if not self:
            return
        for wake, until in self.copy().items():
            if until():
                was_waiting = self.pop(wake, None) is not None  # another thread may have woken it
                if was_waiting:
                    wake()


class Wait(NamedTuple):
    """Waits until a condition holds, or for the timeout. The condition is checked again at each `Waiters.notify`."""

    waiters: Waiters
    until: Callable[[], object]
    timeout_s: float = math.inf

    def perform(self) -> None:
        ends_at = steady_s() + self.timeout_s
        while not self.until() and (left_s := ends_at - steady_s()) > 0:
            woken = threading.Event()
            self.waiters[woken.set] = self.until
            if not self.until():  # another thread may have notified meanwhile
                woken.wait(min(left_s, threading.TIMEOUT_MAX))
            self.waiters.pop(woken.set, None)

    async def perform_async(self) -> None:
        ends_at = steady_s() + self.timeout_s
        while not self.until() and (left_s := ends_at - steady_s()) > 0:
            woken = asyncio.get_running_loop().create_future()
            wake = partial(_wake, woken, threading.get_ident())
            self.waiters[wake] = self.until
            try:
                if self.until():  # another thread may have notified meanwhile
                    continue
                if left_s == math.inf:
                    await woken
                else:
                    await asyncio.wait([woken], timeout=left_s)
            finally:
                self.waiters.pop(wake, None)


def _wake(future: asyncio.Future[None], loop_thread: int | None = None) -> None:
    """Completes a future from any thread. Without `loop_thread`, the caller runs in the future's event loop."""
    try:
        if loop_thread is not None and loop_thread != threading.get_ident():
            future.get_loop().call_soon_threadsafe(_wake, future)
        elif not future.done():
            future.set_result(None)
    except RuntimeError:
        pass  # the loop is closed


class LetOthersRun(Sleep):
    """Gives other threads this many seconds, or other tasks some iterations of the event loop."""

    async def perform_async(self) -> None:
        for _ in range(LOOP_ITERATIONS):
            await next_iteration()


class Start(NamedTuple):
    """Runs a flow that no cancellation of the caller stops: in the background, or at once in a thread. Async functions
    send their requests only in this way, because they may have a blocking client, as in Django.
    """

    client: RuntimeClient
    flow: Flow[None]

    def perform(self) -> None:
        self.client._run(self.flow)

    async def perform_async(self) -> None:
        future: asyncio.Future[None]
        if is_async_client(self.client):
            future = asyncio.create_task(self.client._run(self.flow))
        else:
            future = in_own_thread(self.perform)
        _background.add(future)
        future.add_done_callback(_background.discard)


class Pending(Generic[Result]):
    """Waits for a result or an error that another flow sets, once. A thread has run that flow itself before."""

    def __init__(self) -> None:
        self._outcome: object = _NO_OUTCOME
        self._wake_waiter: Callable[[], None] | None = None

    def set(self, outcome: Result | BaseException) -> None:
        self._outcome = outcome
        if self._wake_waiter is not None:
            self._wake_waiter()

    def perform(self) -> Any:
        if isinstance(self._outcome, BaseException):
            raise self._take()  # in a variable, it would form a cycle with this frame
        return self._take()

    async def perform_async(self) -> Any:
        woken = asyncio.get_running_loop().create_future()
        self._wake_waiter = partial(_wake, woken, threading.get_ident())
        if self._outcome is _NO_OUTCOME:
            await woken
        return self.perform()

    def _take(self) -> Any:
        outcome = self._outcome
        if outcome is _NO_OUTCOME:
            raise RuntimeError("the other flow has set no outcome")
        self._outcome = _NO_OUTCOME
        return outcome

"""What other threads have been given to do, and since when.

Work that was handed over before anybody knew of a failure cannot be a reaction to it. Pools record neither when work
was submitted nor whether a future was read, so this module inspects them.
"""

from __future__ import annotations

import gc
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import Future
from itertools import count
from types import FrameType
from typing import Any, cast
from weakref import WeakKeyDictionary

_EXECUTORS = "concurrent.futures.thread"
"""This module is only looked up, because importing it fails while the interpreter shuts down."""
_POOL_MODULES = (_EXECUTORS, "multiprocessing.pool", "anyio._backends._asyncio")
_census_numbers = count()
_first_census: WeakKeyDictionary[Future[Any] | threading.Thread, int] = WeakKeyDictionary()


class ThreadWork:
    """The function that a pool has called in this thread. Without a pool, the whole thread."""

    def __init__(self) -> None:
        self.frame = _first_frame()
        self.future = _future_of(self.frame)
        """Only in a ThreadPoolExecutor."""

    def is_newer_than(self, census: int) -> bool:
        """Also true in other pools, whose work a census does not find."""
        if self.future is None and self.frame.f_back is not None:
            return True
        return _is_newer(self._future_or_thread(), census)

    def is_provably_newer_than(self, census: int) -> bool:
        """Whether it was submitted to an executor, or its thread has started, after the census."""
        work = self._future_or_thread()
        is_unknown_to_census = isinstance(work, threading._DummyThread)  # as is a greenlet until its first call
        return not is_unknown_to_census and _is_newer(work, census)

    def _future_or_thread(self) -> Future[Any] | threading.Thread:
        is_greenlet = threading.get_ident() not in sys._current_frames()  # a census does not see its stack
        return threading.current_thread() if self.future is None or is_greenlet else self.future


class WatchedFuture(Future[Any]):
    """The class that an executor's future gets when a step fails in it. It notices the first read of its outcome."""

    census_at_read: int | None = None

    @classmethod
    def watch(cls, future: Future[Any]) -> WatchedFuture:
        """Overriding `result` and `exception` would miss a thread that is already waiting in them."""
        future.__class__ = cls
        return cast(WatchedFuture, future)

    @property
    def has_error(self) -> bool:
        return vars(self)["_exception"] is not None

    @property
    def _exception(self) -> BaseException | None:
        if self.census_at_read is None:
            self.census_at_read = take_census()
        return cast("BaseException | None", vars(self)["_exception"])

    @_exception.setter
    def _exception(self, error: BaseException | None) -> None:
        vars(self)["_exception"] = error


def take_census() -> int:
    """Notes all threads, and the queued and running work of all executors. Returns a number for `is_newer_than`."""
    census = next(_census_numbers)
    queued = list(_queued_futures())  # first, because work moves from a queue to a thread
    running = [_future_of(frame) for frame in sys._current_frames().values()]
    found: list[Future[Any] | threading.Thread] = [*queued, *filter(None, running), *threading.enumerate()]
    for work in found:
        _first_census.setdefault(work, census)
    return census


def _is_newer(work: Future[Any] | threading.Thread, census: int) -> bool:
    return work not in _first_census or _first_census[work] > census


def _queued_futures() -> Iterator[Future[Any]]:
    """A SimpleQueue shows its items only to the garbage collector. Before Python 3.13, they are in a list."""
    if (executors := sys.modules.get(_EXECUTORS)) is None:
        return
    queues_by_thread = executors._threads_queues.data.copy()  # iterating would race with new threads
    for referent in gc.get_referents(*set(queues_by_thread.values())):
        items = referent.copy() if isinstance(referent, list) else [referent]
        yield from (item.future for item in items if isinstance(item, executors._WorkItem))


def _first_frame() -> FrameType:
    frame = sys._getframe()
    while frame.f_back is not None and frame.f_back.f_globals.get("__name__") not in _POOL_MODULES:
        frame = frame.f_back
    return frame


def _future_of(frame: FrameType | None) -> Future[Any] | None:
    """The future of the executor's work item that has called this frame."""
    if (executors := sys.modules.get(_EXECUTORS)) is None:
        return None
    while frame is not None and frame.f_code is not executors._WorkItem.run.__code__:
        frame = frame.f_back
    item = None if frame is None else frame.f_locals.get("self")
    return None if item is None else cast("Future[Any]", item.future)

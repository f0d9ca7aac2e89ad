"""Where the threads that fetch, extend and acknowledge messages run.

Usually they are ordinary threads. Under gevent they would be greenlets, and a task that blocks in a C library would
stop them until its message went to another worker. So there they run on a second event loop, in an OS thread. Locks
and sockets of gevent belong to one loop: the two sides share neither, and only post functions to each other.
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import Callable
from functools import partial
from typing import TypeVar

from simpul.common.process import ProcessLocal, are_threads_greenlets

Result = TypeVar("Result")
Action = Callable[[], object]


class Bridge:
    """Connects a channel with its background threads. Without gevent, every function is called directly."""

    def submit(self, action: Action) -> None:
        """Run a short function on the background side. Functions start in the order in which they were submitted."""
        action()

    def call(self, function: Callable[[], Result]) -> Result:
        """Run a function on the background side, and wait for its result."""
        return function()

    def reply(self, action: Action) -> None:
        """Run a short function on the side that opened the bridge."""
        action()

    def close(self) -> None:
        pass


def open_bridge() -> Bridge:
    return _GeventBridge() if are_threads_greenlets() else Bridge()


def is_on_second_loop() -> bool:
    """Whether the caller runs on the second event loop, and so needs connections of its own."""
    mailbox = _second_loop.peek()
    return mailbox is not None and mailbox.hub is sys.modules["gevent"].get_hub()


class _Mailbox:
    """Takes functions from any thread, and runs each in a greenlet on the loop of the thread that created it."""

    def __init__(self) -> None:
        self._gevent = sys.modules["gevent"]
        self._actions: deque[Action] = deque()
        self.hub = self._gevent.get_hub()
        self._wakeup = self.hub.loop.async_()
        self._wakeup.start(self._spawn_all)  # this also keeps the loop from exiting while it has nothing else to do

    def post(self, action: Action) -> None:
        self._actions.append(action)
        self._wakeup.send()

    def close(self) -> None:
        self._wakeup.stop()

    def _spawn_all(self) -> None:
        while self._actions:
            self._gevent.spawn(self._actions.popleft())


def _start_second_loop() -> _Mailbox:
    start_thread, new_lock = sys.modules["gevent.monkey"].get_original("_thread", ["start_new_thread", "allocate_lock"])
    created: list[_Mailbox] = []
    starting = new_lock()

    def run() -> None:
        try:
            created.append(_Mailbox())
        finally:
            starting.release()
        created[0].hub.join()

    starting.acquire()
    start_thread(run, ())
    starting.acquire()
    return created[0]


_second_loop = ProcessLocal(_start_second_loop)


class _GeventBridge(Bridge):
    def __init__(self) -> None:
        self._background = _second_loop.get()
        self._caller = _Mailbox()

    def submit(self, action: Action) -> None:
        self._background.post(action)

    def call(self, function: Callable[[], Result]) -> Result:
        from gevent.event import AsyncResult  # noqa: PLC0415 - gevent is optional

        outcome = AsyncResult()

        def run() -> None:
            try:
                self.reply(partial(outcome.set, function()))
            except Exception as error:
                self.reply(partial(outcome.set_exception, error))

        self.submit(run)
        result: Result = outcome.get()
        return result

    def reply(self, action: Action) -> None:
        self._caller.post(action)

    def close(self) -> None:
        self._caller.close()

"""Publishes messages for the threads of a client, which share requests.

A thread that is alone sends its message itself. The messages of all others are sent by a thread of the client. So no
caller depends on another one, which may be interrupted, killed as a greenlet, or be the caller's own thread below a
signal handler.
"""

from __future__ import annotations

import threading
from collections import deque
from typing import Protocol

from simpul.api_types import OutgoingMessage
from simpul.blocking.threads import CallThreads
from simpul.error import SimpulError
from simpul.queue.batching import Batcher, Published
from simpul.transport.call import Call, Reply

_WOKEN_AT_ONCE = 4
"""After an answer, this many threads are woken, and each wakes one more. If all competed for the interpreter at once,
the next request would be sent only after the last of them had run."""
_LOOKS_EVERY_S = 1.0
"""A thread looks for its answer by itself, in case the one that was to wake it has been interrupted."""


class _Client(Protocol):
    def _call(self, call: Call) -> Reply: ...


class _Publishing:
    """A message and its result."""

    __slots__ = ("_answered", "asleep", "has_left", "message", "result")

    def __init__(self, message: OutgoingMessage, answered: deque[_Publishing]) -> None:
        self.message = message
        self._answered = answered
        self.result: Published | Exception | None = None
        self.has_left = False
        # An event would also work here, but costs several times as much.
        self.asleep = threading.Lock()
        self.asleep.acquire()

    def stored(self, published: Published) -> None:
        self.result = published
        self._answered.append(self)

    def refused(self, error: Exception) -> None:
        self.result = error
        self._answered.append(self)


class Publisher:
    """Sends the messages that the threads publish to one topic. Those that are published during a request share the
    next one."""

    def __init__(self, client: _Client, topic: str, threads: CallThreads) -> None:
        self._client = client
        self._topic = topic
        self._threads = threads
        self._alone = threading.Lock()
        """Held by a caller that sends its own message."""
        self._sending = threading.Lock()
        """Held by the thread that sends for the others."""
        self._waiting: deque[_Publishing] = deque()
        self._answered: deque[_Publishing] = deque()
        """Messages whose threads have yet to be woken."""

    def publish(self, message: OutgoingMessage) -> Published:
        if self._waiting or self._sending.locked() or not self._alone.acquire(blocking=False):
            own = _Publishing(message, self._answered)
            self._wait_for(own)
        else:
            try:
                own = _Publishing(message, deque())
                self._send(Batcher(self._topic), [own])
            finally:
                self._alone.release()
        if isinstance(own.result, Exception):
            raise own.result
        assert own.result is not None  # noqa: S101 - both ways end with a result
        return own.result

    def _wait_for(self, own: _Publishing) -> None:
        try:
            self._waiting.append(own)
            while own.result is None:
                if not self._sending.locked():
                    self._start_sending()
                if own.result is None:
                    own.asleep.acquire(timeout=_LOOKS_EVERY_S)
        finally:
            own.has_left = True
            self._wake_one()

    def _start_sending(self) -> None:
        try:
            self._threads.do(self._send_all)
        except RuntimeError:  # no thread can be started, for example because the interpreter ends
            self._send_all()

    def _send_all(self) -> None:
        # A message that came just before the release has started no thread, so this looks again.
        while self._waiting and self._sending.acquire(blocking=False):
            try:
                batcher: Batcher[_Publishing] = Batcher(self._topic)
                while batch := self._next(batcher):
                    self._send(batcher, batch)
                    for _ in range(_WOKEN_AT_ONCE):
                        self._wake_one()
            finally:
                self._sending.release()

    def _next(self, batcher: Batcher[_Publishing]) -> list[_Publishing]:
        while self._waiting:
            batcher.add(self._waiting.popleft())
        return batcher.next()

    def _send(self, batcher: Batcher[_Publishing], batch: list[_Publishing]) -> None:
        try:
            batcher.stored(batch, self._client._call(batcher.call(batch)).body)
        except SimpulError as refusal:
            batcher.refused(batch, refusal)
        except Exception as error:
            for one in batch:
                one.refused(error)

    def _wake_one(self) -> None:
        while self._answered:
            try:
                one = self._answered.popleft()
            except IndexError:  # another thread was faster
                return
            if not one.has_left:
                one.asleep.release()
                return

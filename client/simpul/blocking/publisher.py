"""Publishes messages for the threads of a client, which share requests."""

from __future__ import annotations

import threading
from collections import deque
from typing import Protocol

from simpul.api_types import OutgoingMessage
from simpul.error import NoAnswer, SimpulError
from simpul.queue.batching import Batcher, Published
from simpul.transport.call import Call, Reply

_WOKEN_AT_ONCE = 4
"""After an answer, so many threads are woken, and each wakes one more. If all competed for the interpreter at once, the
next request would be sent only after the last of them had run."""


class _Client(Protocol):
    def _call(self, call: Call) -> Reply: ...


class _Publishing:
    """A message whose thread waits until it is stored, or until it is this thread's turn to send."""

    __slots__ = ("_answered", "_asleep", "error", "has_left", "message", "published", "sends")

    def __init__(self, message: OutgoingMessage, answered: deque[_Publishing]) -> None:
        self.message = message
        self._answered = answered
        self.published: Published | None = None
        self.error: SimpulError | None = None
        self.sends = False
        self.has_left = False
        """Whether the thread was interrupted, for example by Ctrl-C."""
        # An event would also work here, but costs several times as much.
        self._asleep = threading.Lock()
        self._asleep.acquire()

    def wait(self) -> None:
        self._asleep.acquire()

    def wake(self) -> None:
        if self._asleep.locked():
            self._asleep.release()

    def stored(self, published: Published) -> None:
        self.published = published
        self._answered.append(self)

    def refused(self, error: SimpulError) -> None:
        self.error = error
        self._answered.append(self)


class Publisher:
    """Sends the messages that the threads publish to one topic. One thread sends at a time. Messages that others
    publish during a request share the next one."""

    def __init__(self, client: _Client, topic: str) -> None:
        self._client = client
        self._batcher: Batcher[_Publishing] = Batcher(topic)
        self._lock = threading.Lock()
        self._is_sending = False
        self._answered: deque[_Publishing] = deque()
        """Messages whose threads have yet to be woken."""

    def publish(self, message: OutgoingMessage) -> Published:
        own = _Publishing(message, self._answered)
        with self._lock:
            self._batcher.add(own)
            own.sends, self._is_sending = not self._is_sending, True
        if not own.sends:
            try:
                own.wait()
                self._wake_one()
            except BaseException:
                self._leave(own)
                raise
        if own.sends:
            try:
                while own.published is None and own.error is None:
                    self._send_next()
            finally:
                self._let_next_send()
        if own.published is None:
            raise own.error or NoAnswer("The message was not sent.")
        return own.published

    def _send_next(self) -> None:
        with self._lock:
            batch = self._batcher.next()
        error: SimpulError = NoAnswer(
            "The thread that sent the message was interrupted.", "It may have been published."
        )
        reply = None
        try:
            reply = self._client._call(self._batcher.call(batch))
        except SimpulError as refusal:
            error = refusal
        finally:
            with self._lock:
                if reply is not None:
                    self._batcher.stored(batch, reply.body)
                else:
                    self._batcher.refused(batch, error)
            for _ in range(_WOKEN_AT_ONCE):
                self._wake_one()

    def _wake_one(self) -> None:
        while self._answered:
            try:
                one = self._answered.popleft()
            except IndexError:  # another thread was faster
                return
            if not one.sends and not one.has_left:
                one.wake()
                return

    def _leave(self, own: _Publishing) -> None:
        """Leaves the message to another thread to send, unless it is already this one's turn."""
        with self._lock:
            own.has_left = True
        self._wake_one()  # it may have been woken already
        if own.sends:
            self._let_next_send()

    def _let_next_send(self) -> None:
        with self._lock:
            following = self._batcher.first()
            if following is None or not following.has_left:
                self._is_sending = following is not None
                if following is not None:
                    following.sends = True
                    following.wake()
                return
        try:
            self._send_next()
        finally:
            self._let_next_send()

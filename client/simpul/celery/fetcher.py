"""A thread that fetches the messages of one queue."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from typing import NamedTuple, Protocol

from msgspec import Raw

from simpul import Message, SimpulError
from simpul.blocking import Topic
from simpul.celery.deliveries import Delivery
from simpul.celery.outages import PAUSE_S, is_transient
from simpul.celery.prefetch import Prefetch
from simpul.errors import SubscriptionRequired, SubscriptionUnknown
from simpul.transport.shared_threads import start_shared_thread

_POLL_S, _POLL_S_IF_TEMPORARY = 2.0, 20.0
"""The length of a long poll. A closing channel waits for its polls, or a message that arrives during the exit would
return only after its visibility timeout. That does not matter for a temporary queue."""
_GATHER_S = 0.005
"""How long the fetcher of a busy queue waits, so that one request returns more messages."""
_REDECLARE_EVERY_S = 600.0
"""A queue is declared again periodically, so that bindings with an expiry last as long as their consumer."""
_log = logging.getLogger("simpul.celery")


class ConsumedQueue(NamedTuple):
    """Its functions are called in the thread of the fetcher."""

    name: str
    is_temporary: bool
    source: Callable[[], Topic[Raw]]
    """Also keeps the queue from expiring. So it is called after each `_POLL_S`, even while no slot is free."""
    declare: Callable[[], None]


class Listener(Protocol):
    """Its methods are called in the thread of the fetcher."""

    def on_deliveries(self, fetcher: Fetcher, deliveries: list[Delivery]) -> None:
        """Take over the messages, and their slots in the fetcher's `prefetch`."""

    def on_error(self, fetcher: Fetcher, error: Exception) -> None: ...


class Fetcher:
    """Outages do not end it, because a worker that reconnects would cancel its running tasks."""

    def __init__(self, queue: ConsumedQueue, listener: Listener, prefetch: Prefetch, visibility_s: float) -> None:
        self.queue = queue.name
        self.prefetch = prefetch
        self.is_cancelled = False
        """Once this is set, the thread ends after its current request, and requeues what that returns."""
        self._consumed = queue
        self._listener = listener
        self._visibility_s = visibility_s
        self._declare_at = time.monotonic() + _REDECLARE_EVERY_S
        self._has_backlog = False
        self._is_failing = False
        self._thread: threading.Thread | None = None
        self._pause_end: threading.Event | None = None
        self._is_paused = False

    def start(self) -> None:
        self._thread = start_shared_thread(f"simpul-{self.queue}", self._run)

    def pause(self) -> None:
        """Like a cancellation, but keeps the thread for `resume`: Python 3.12 starts none for an exit handler."""
        self._pause_end = threading.Event()
        self.prefetch.withdraw(self)

    def resume(self) -> None:
        if pause_end := self._pause_end:
            pause_end.set()

    @property
    def is_stopped(self) -> bool:
        return self.is_cancelled or self._pause_end is not None

    @property
    def must_be_awaited(self) -> bool:
        """Whether it may still receive a message that another consumer would miss."""
        is_running = self._thread is not None and self._thread.is_alive() and not self._is_paused
        return is_running and not self._consumed.is_temporary

    def join(self) -> None:
        """Call this after cancelling. It does not wait for the end of an outage."""
        if self._thread is not None and self.must_be_awaited:
            self._thread.join(2 * _POLL_S)

    def _run(self) -> None:
        while not self.is_cancelled:
            if self._pause_end:
                self._is_paused = True
                self._pause_end.wait()
                self._pause_end, self._is_paused = None, False
                continue
            try:
                if time.monotonic() >= self._declare_at:
                    self._set_backlog(False)  # other queues must not wait for these requests
                    self._consumed.declare()
                    self._declare_at = time.monotonic() + _REDECLARE_EVERY_S
                self._fetch(self._consumed.source())
            except SubscriptionUnknown:
                self._declare_at = 0.0  # it expired while this process was suspended, or Redis has lost it
            except Exception as error:
                self._set_backlog(False)
                # A subscription to one queue's topic must not stop the worker's other queues.
                if not is_transient(error) and not isinstance(error, SubscriptionRequired):
                    self._listener.on_error(self, error)
                    return
                if not self._is_failing:
                    _log.warning("Cannot fetch from the queue %s now, and will keep retrying. %s", self.queue, error)
                self._is_failing = True
                time.sleep(PAUSE_S)
            else:
                self._is_failing = False

    def _fetch(self, source: Topic[Raw]) -> None:
        slots = self.prefetch.reserve(self, _GATHER_S, timeout_s=_POLL_S)
        if not slots:
            return
        # A rival would take the slots during a long poll, so this queue first uses its reserved slots. If it is
        # unavailable, it does not: its request would block the slots until the timeout.
        if self._has_backlog or (not self._is_failing and self.prefetch.has_rivals(self)):
            messages = self._take(source, slots)
        else:
            messages = []
            self.prefetch.release(slots)
        if not messages and not self.is_stopped:
            messages = self._poll(source, slots)
        if messages:
            self._listener.on_deliveries(self, [Delivery(source, message) for message in messages])
        if len(messages) > 1 and not self._has_backlog:
            time.sleep(_GATHER_S)

    def _take(self, source: Topic[Raw], slots: int) -> list[Message[Raw]]:
        messages: list[Message[Raw]] = []
        try:
            messages = source.consume(slots, visibility=self._visibility_s)
        finally:
            self._set_backlog(len(messages) == slots)
            self.prefetch.release(slots - len(messages))
        return messages

    def _poll(self, source: Topic[Raw], most: int) -> list[Message[Raw]]:
        """A long poll holds no slots. Messages that get none afterwards are requeued, and fetched in the next round."""
        self._set_backlog(False)
        wait_s = _POLL_S_IF_TEMPORARY if self._consumed.is_temporary else _POLL_S
        messages = source.consume(most, wait=wait_s, visibility=self._visibility_s)
        granted = self.prefetch.take(self, len(messages))
        self._set_backlog(len(messages) == most or granted < len(messages))
        try:
            source.give_back(messages[granted:])
        except SimpulError as error:
            _log.warning("Messages of %s return after their visibility timeout. %s", source.name, error)
        return messages[:granted]

    def _set_backlog(self, has_backlog: bool) -> None:
        self._has_backlog = has_backlog
        if not has_backlog:
            self.prefetch.withdraw(self)

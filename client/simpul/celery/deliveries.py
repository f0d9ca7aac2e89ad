"""The messages that a channel holds. A thread extends their visibility timeouts, and settles them in batches."""

from __future__ import annotations

import logging
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from functools import partial
from typing import Literal, NamedTuple

from msgspec import Raw

from simpul import Message, SimpulError
from simpul.blocking import Topic
from simpul.celery import envelope
from simpul.celery.outages import PAUSE_S, is_transient
from simpul.transport.shared_threads import start_shared_thread
from simpul.transport.wire import RENEWAL_INTERVAL_S_MAX

Outcome = Literal["ack", "release", "requeue", "postpone", "reject"]
"""`release` requeues a message whose handling has not begun; `postpone` requeues one until it is due."""

_EXTEND_AFTER = 1 / 3
"""A fraction of the visibility timeout."""
_GATHER_S = 0.02
"""The shortest time between two rounds of settling. So the messages of a busy worker share requests."""
_log = logging.getLogger("simpul.celery")


class Delivery(NamedTuple):
    source: Topic[Raw]
    message: Message[Raw]


class Deliveries:
    """No method but `close` sends a request. So the loop of a worker keeps running while the cluster is unavailable."""

    def __init__(self, visibility_s: float) -> None:
        self._visibility_s = visibility_s
        self._extend_after_s = min(self._visibility_s * _EXTEND_AFTER, RENEWAL_INTERVAL_S_MAX)
        self._lock = threading.Condition()
        self._held: dict[str, tuple[Delivery, float]] = {}
        """By their tags, with the time of the next extension, earliest first."""
        self._ended: list[tuple[Delivery, Outcome]] = []
        self._thread: threading.Thread | None = None
        self._is_settling = False
        self._is_closed = False

    def hold(self, tag: str, delivery: Delivery) -> bool:
        """Returns False after `close`."""
        with self._lock:
            if self._is_closed:
                return False
            self._held[tag] = delivery, time.monotonic() + self._extend_after_s
            self._start()
            return True

    def end(self, tag: str, outcome: Outcome) -> None:
        with self._lock:
            if found := self._held.pop(tag, None):
                self._ended.append((found[0], outcome))
                if len(self._ended) == 1:
                    self._lock.notify()

    def in_one_round(self) -> AbstractContextManager[object]:
        """The messages that end in this block are settled together."""
        return self._lock

    def is_flushed(self) -> bool:
        """Whether the cluster has responded to every outcome."""
        with self._lock:
            return not self._ended and not self._is_settling

    def close(self) -> None:
        """Release what is still held, and wait until all is settled or has been tried once more."""
        with self._lock:
            self._ended += [(delivery, "release") for delivery, _ in self._held.values()]
            self._held.clear()
            self._is_closed, thread = True, self._thread
            self._lock.notify()
        if thread is not None:
            thread.join()

    def _start(self) -> None:
        if self._thread is None:
            self._thread = start_shared_thread("simpul-deliveries", self._run)

    def _run(self) -> None:
        while True:
            with self._lock:
                while not self._ended and not self._is_closed and (left_s := self._extension_in_s()) > 0:
                    self._lock.wait(left_s)
                ended, self._ended, is_last = self._ended, [], self._is_closed
                self._is_settling = bool(ended)
            unsettled = self._settle(ended)
            if is_last:
                if unsettled:
                    _log.warning("%d messages could not be settled, and will be delivered again.", len(unsettled))
                return
            is_available = self._extend() and not unsettled
            with self._lock:
                self._ended += unsettled
                self._is_settling = False
                self._lock.wait_for(lambda: self._is_closed, _GATHER_S if is_available else PAUSE_S)

    def _extension_in_s(self) -> float:
        for _, due_at in self._held.values():
            return due_at - time.monotonic()
        return self._extend_after_s  # no message that comes meanwhile is due sooner

    def _extend(self) -> bool:
        """Extends the deliveries that are due. Returns False if the cluster is unavailable."""
        began_at = time.monotonic()
        while True:
            with self._lock:
                first = next(iter(self._held.items()), None)
            if first is None or first[1][1] > began_at:
                return True
            tag, (delivery, _) = first
            due_at = time.monotonic() + self._extend_after_s
            try:
                delivery.message.extend(self._visibility_s)
            except SimpulError as error:
                if is_transient(error):
                    return False
                with self._lock:
                    self._held.pop(tag, None)
                _log.warning("%r is no longer held, and may run twice. %s", delivery.message, error)
            with self._lock:
                if self._held.pop(tag, None):
                    self._held[tag] = delivery, due_at

    def _settle(self, ended: list[tuple[Delivery, Outcome]]) -> list[tuple[Delivery, Outcome]]:
        """Returns what must be retried."""
        # By name, because each fetch has its own Topic object.
        groups = defaultdict[tuple[str, str | None, Outcome], list[Delivery]](list)
        for delivery, outcome in ended:
            groups[delivery.source.name, delivery.source.subscription, outcome].append(delivery)
        for (_, _, outcome), group in groups.items():
            source = group[0].source
            for request in _requests(source, outcome, [delivery.message for delivery in group]):
                try:
                    request()
                except SimpulError as error:
                    if is_transient(error):
                        return [(delivery, outcome) for delivery, outcome in ended if not delivery.message.is_settled]
                    _log.warning("A message of %s could not be settled. %s", source.name, error)
        return []


def _requests(source: Topic[Raw], outcome: Outcome, messages: list[Message[Raw]]) -> Iterable[Callable[[], object]]:
    if outcome == "ack":
        return [partial(_ack, source, messages)]
    if outcome == "release":
        return [partial(source.give_back, messages)]
    if outcome == "requeue":
        # A task may do this without a limit. Only the first time counts, which marks it as redelivered.
        return [partial(message.nack, 0, count_attempt=message.attempt == 1) for message in messages]
    if outcome == "postpone":
        return [partial(_postpone, message) for message in messages]
    return [partial(message.bury, "rejected") for message in messages]


def _postpone(message: Message[Raw]) -> None:
    message.nack(max(envelope.delay_of(envelope.unpack(message.data)), PAUSE_S), count_attempt=False)


def _ack(source: Topic[Raw], messages: list[Message[Raw]]) -> None:
    for message in source.ack_many(messages):
        _log.warning("%r was acknowledged after its visibility timeout, and may run twice.", message)

"""Publishing several messages with one request, for kombu's `Producer.batch()`."""

from __future__ import annotations

from collections import defaultdict
from typing import Any, NamedTuple, Protocol

from msgspec import Raw

from simpul.celery.envelope import Envelope
from simpul.celery.outages import as_lost_connection


class Destination(NamedTuple):
    """Messages with the same destination can share a request."""

    topic: str
    priority: int
    delay: float
    ttl: float | None


class _Channel(Protocol):
    def route(self, message: Envelope, exchange: str, routing_key: str) -> tuple[Raw, list[Destination]]: ...

    def publish_many(self, destination: Destination, data: list[Raw]) -> None: ...


class PublishBatch:
    """The messages of `Producer.batch()`. Those for one topic share requests."""

    def __init__(self, channel: _Channel, max_size: int) -> None:
        self.channel = channel
        self._max_size = max_size
        self._waiting = defaultdict[Destination, list[Raw]](list)
        self._size = 0

    def publish(self, message: Envelope, exchange: str, routing_key: str, **_: Any) -> None:
        with as_lost_connection():
            data, destinations = self.channel.route(message, exchange, routing_key)
        for destination in destinations:
            self._waiting[destination].append(data)
        self._size += 1
        if self._size >= self._max_size:
            self.flush()

    def flush(self) -> None:
        """Its errors are not those of a connection: kombu would retry only the last message."""
        waiting = self._waiting
        self.discard()
        for destination, data in waiting.items():
            self.channel.publish_many(destination, data)

    def discard(self) -> None:
        self._waiting, self._size = defaultdict(list), 0

    close = discard

"""Messages that wait to be published to a topic. Those that are published at the same time share a request."""

from __future__ import annotations

import logging
import math
import re
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import datetime
from typing import Any, Generic, NamedTuple, Protocol, TypeVar

import msgspec

from simpul.api_types import BODY_BYTES_MAX, PUBLISH_BATCH_MAX, OutgoingMessage, PublishedBatch, PublishRequest
from simpul.error import SimpulError
from simpul.errors import BatchTooLarge, BodyTooLarge
from simpul.moment import moment
from simpul.payload import encode, to_json
from simpul.seconds import to_ms
from simpul.transport import tracing
from simpul.transport.call import Call, Steps, call
from simpul.transport.request_id import new_request_id

_BATCH_BYTES_MAX = BODY_BYTES_MAX // 4
_ABOUT_MESSAGE_BYTES = 200
"""About how many bytes a message adds to a request besides its data."""
_PUBLISHERS_MAX = 1_000
_MOMENT_MS_MIN = 10**12
"""A node refuses earlier moments, which may be seconds by mistake. They are past, so they mean now."""
_log = logging.getLogger("simpul")
_PLACE = re.compile(r"messages\[(\d+)\]")


def outgoing(
    topic: str,
    data: Any,
    *,
    id: str | None = None,
    key: str | None = None,
    delay: float = 0,
    priority: int = 0,
    ttl: float | None = None,
    headers: Mapping[str, str] | None = None,
    at: datetime | float | None = None,
    keep: float | None = None,
) -> OutgoingMessage:
    if at is not None and delay:
        raise TypeError("Give `delay` or `at`, not both")
    at_ms = None if at is None else math.ceil(moment("at", at).timestamp() * 1000)
    delay_ms, ttl_ms = to_ms(delay), None if ttl is None else to_ms(ttl)
    if ttl is not None and ttl_ms and ttl_ms <= delay_ms:
        raise ValueError(f"ttl: the message would be removed after {ttl:g} s, before its delay of {delay:g} s is over")
    if ttl is not None and at_ms is not None and time.time() + ttl <= at_ms / 1000:
        raise ValueError(f"ttl: the message would be removed after {ttl:g} s, before the moment `at` has come")
    headers = tracing.message_headers(topic, headers)
    # What has no form in JSON, such as an undecodable file name, must not fail the request that others share.
    to_json((id, key, priority, headers))
    return OutgoingMessage(
        data=msgspec.Raw(encode(data)),
        id=id,
        key=key,
        delay_ms=delay_ms or None,
        priority=priority or None,
        ttl_ms=ttl_ms,
        headers=headers,
        deliver_at_ms=None if at_ms is None or at_ms < _MOMENT_MS_MIN else at_ms,
        keep_finished_ms=None if keep is None else to_ms(keep),
    )


class Published(NamedTuple):
    """The result of publishing a message."""

    id: str
    duplicate: bool
    """Whether there was already a message with this `id`. Then this one was not stored."""
    dead: bool = False
    """Whether the existing message is a dead letter. It is not delivered unless you `redrive` it."""


class Publishing(Protocol):
    """A message, and the caller that waits for its result."""

    message: OutgoingMessage

    def stored(self, published: Published) -> None: ...

    def refused(self, error: SimpulError) -> None: ...


Waiting = TypeVar("Waiting", bound=Publishing)


class Batcher(Generic[Waiting]):
    """Combines waiting messages into requests, and reports the result for each message. It sends nothing itself:

    while batch := batcher.next():
        ...send batcher.call(batch), and call `stored` or `refused` with the result...
    """

    def __init__(self, topic: str) -> None:
        self._topic = topic
        self._waiting: deque[Waiting] = deque()
        self._apart: deque[list[Waiting]] = deque()
        """Parts of a batch that was refused, in order. Each is sent again as its own request."""
        self._batch_max = PUBLISH_BATCH_MAX
        """Maximum number of messages in a request. A topic with subscriptions or a small `max_length` takes fewer."""

    def add(self, waiting: Waiting) -> None:
        self._waiting.append(waiting)

    def next(self) -> list[Waiting]:
        """The messages to send now, as one request. If several have the same id, the first is sent. The others wait for
        the next request, which tells whether they are duplicates.
        """
        if self._apart:
            return self._apart.popleft()
        if not self._waiting:
            self._batch_max = PUBLISH_BATCH_MAX  # until the next messages come, the topic may have changed
        batch: list[Waiting] = []
        later: list[Waiting] = []
        ids = set[str]()
        size_bytes = 0
        while self._waiting and len(batch) < self._batch_max:
            message = self._waiting[0].message
            if isinstance(message.id, str) and message.id in ids:
                later.append(self._waiting.popleft())
                continue
            size_bytes += len(message.data) + _ABOUT_MESSAGE_BYTES
            if batch and size_bytes > _BATCH_BYTES_MAX:
                break
            batch.append(self._waiting.popleft())
            if isinstance(message.id, str):
                ids.add(message.id)
        self._waiting.extendleft(reversed(later))
        return batch

    def call(self, batch: list[Waiting]) -> Call:
        return call(
            PublishRequest(topic=self._topic, messages=[one.message for one in batch], request_id=new_request_id())
        )

    def stored(self, batch: list[Waiting], body: bytes) -> None:
        answer = msgspec.json.decode(body, type=PublishedBatch)
        duplicates, dead = set(answer.duplicates), answer.dead or ()
        for one, name in zip(batch, answer.ids, strict=True):
            one.stored(Published(name, name in duplicates, name in dead))
        if dead:
            _log.warning(
                "Not published: %s has dead letters with the ids %s. Try those again with redrive(ids=...) "
                "or remove them with purge(ids=...) and publish again.",
                *(self._topic, ", ".join(dead)),
            )

    def refused(self, batch: list[Waiting], error: SimpulError) -> None:
        """Handles the refusal of a batch: none of its messages was published. If only one message is the cause, the
        others are sent without it.
        """
        found = _PLACE.match(str(error.fields.get("field", "")))
        if len(batch) == 1 or error.retry == "same-id" or error.status == 503:
            self._refuse(batch, error)
        elif found:
            place = int(found[1])
            self._refuse([batch[place]], error)
            self._apart.appendleft(batch[:place] + batch[place + 1 :])
        elif error.code == "batch_too_large":
            most = self._batch_max = int(error.fields["limit"])
            self._apart.extendleft(batch[at : at + most] for at in reversed(range(0, len(batch), most)))
        elif error.code in ("topic_full", "body_too_large"):
            # There may be room for some messages: the first half is tried. After a message that found no room, no later
            # one is tried.
            self._apart.extendleft([batch[len(batch) // 2 :], batch[: len(batch) // 2]])
            return
        else:
            self._refuse(batch, error)
        if error.code == "topic_full":
            while self._apart:
                self._refuse(self._apart.popleft(), error)

    def _refuse(self, batch: list[Waiting], error: SimpulError) -> None:
        for one in batch:
            one.refused(error)


Publisher = TypeVar("Publisher")


def publisher_of(topic: str, publishers: dict[str, Publisher], make: Callable[[], Publisher]) -> Publisher:
    """The publisher of a topic, from `publishers` or newly made.

    A program may publish to ever new topics, such as one for each reply. So all are forgotten now and then. Those that
    are still sending go on by themselves.
    """
    if topic not in publishers and len(publishers) >= _PUBLISHERS_MAX:
        publishers.clear()
    return publishers.get(topic) or publishers.setdefault(topic, make())


class _Numbered:
    """One of several messages that are published together."""

    def __init__(self, message: OutgoingMessage) -> None:
        self.message = message
        self.published: Published | None = None

    def stored(self, published: Published) -> None:
        self.published = published

    def refused(self, error: SimpulError) -> None:
        raise error


def in_requests(messages: Iterable[OutgoingMessage]) -> Iterator[list[OutgoingMessage]]:
    """The messages in parts that fit into a request."""
    batcher: Batcher[_Numbered] = Batcher("")
    for one in messages:
        batcher.add(_Numbered(one))
    while batch := batcher.next():
        yield [one.message for one in batch]


def publishing(topic: str, messages: Iterable[OutgoingMessage]) -> Steps[list[Published]]:
    """Publishes messages with as few requests as possible. Raises the first refusal; later messages are then not
    published.
    """
    batcher: Batcher[_Numbered] = Batcher(topic)
    numbered = [_Numbered(one) for one in messages]
    for one in numbered:
        batcher.add(one)
    while batch := batcher.next():
        try:
            reply = yield batcher.call(batch)
        except (BatchTooLarge, BodyTooLarge) as error:
            batcher.refused(batch, error)
        else:
            batcher.stored(batch, reply.body)
    return [one.published for one in numbered if one.published is not None]

"""Combines the messages that are published to a topic at the same time into as few requests as possible."""

from __future__ import annotations

import logging
import re
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import chain
from typing import Any, Generic, NamedTuple, Protocol, TypeVar

import msgspec

from simpul import api_types
from simpul.api_types import (
    BODY_BYTES_MAX,
    PUBLISH_BATCH_MAX,
    ExistingMessage,
    OutgoingMessage,
    PublishedBatch,
    PublishRequest,
)
from simpul.common.payload import to_json
from simpul.error import SimpulError
from simpul.errors import BatchTooLarge, BodyTooLarge, ScopeMissing, TopicFull
from simpul.transport.call import Call, Flow, Reply, call
from simpul.transport.earlier_attempts import allow_for_published_part, error_of_resent_part
from simpul.transport.request_id import new_request_id

_BATCH_BYTES_MAX = BODY_BYTES_MAX // 4
_MESSAGE_OVERHEAD_BYTES = 200
"""About how many bytes a message adds to a request besides its data."""
_PUBLISHERS_MAX = 1_000
_log = logging.getLogger("simpul")
_MESSAGE_INDEX = re.compile(r"messages\[(\d+)\]")
_decode_one = msgspec.json.Decoder(api_types.Published).decode
_decode_batch = msgspec.json.Decoder(PublishedBatch).decode


class Published(NamedTuple):
    """The result of publishing a message."""

    id: str
    duplicate: bool
    """Whether there was already a message with this `id`. Then this one was not stored."""
    dead: bool = False
    """Whether the existing message is a dead letter. It is not delivered unless you `redrive` it."""


class FamilyJob(NamedTuple):
    """A running cleanup or child job, for which an ancestor may be waiting."""

    topic: str
    id: str


class Duplicate(Published):
    """The result for a duplicate. This is a subclass, because programs unpack a Published as a tuple of three."""

    existing: ExistingMessage | None = None
    """Known if the request had a JobWithId."""

    def __repr__(self) -> str:
        return repr(Published(*self))


class FinishedDuplicate(Duplicate):
    """The result for a duplicate of a message that has finished and is still kept."""


class JobWithId(OutgoingMessage):
    """A job whose caller has chosen its id, and must learn which message has that id if it is taken."""


def _duplicate(message_id: str, existing: ExistingMessage | None, *, is_dead: bool, is_finished: bool) -> Duplicate:
    duplicate = (FinishedDuplicate if is_finished else Duplicate)(message_id, duplicate=True, dead=is_dead)
    duplicate.existing = existing
    return duplicate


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
        self._resend: deque[list[Waiting]] = deque()
        """Parts of a batch that was refused, in order. Each is sent again as its own request."""
        self._batch_max = PUBLISH_BATCH_MAX
        """Maximum number of messages in a request. A topic with subscriptions or a small `max_length` takes fewer."""
        self._request_id = ""
        """The id of the latest request."""
        self._is_id_unconfirmed = False
        """Whether the parts in `_resend` are of a request that an earlier attempt may have executed.

        They then keep its id until one is stored. A node refuses that id if it has executed the whole batch.
        """

    def add(self, waiting: Waiting) -> None:
        self._waiting.append(waiting)

    def unsent(self) -> Iterator[Waiting]:
        """The messages that later calls of `next` will return."""
        return chain(*self._resend, self._waiting)

    def next(self) -> list[Waiting]:
        """The messages to send now, as one request. If several have the same id, the first is sent. The others wait for
        the next request, whose response shows whether they are duplicates.
        """
        if self._resend:
            return self._resend.popleft()
        self._is_id_unconfirmed = False
        if not self._waiting:
            self._batch_max = PUBLISH_BATCH_MAX  # a lowered limit is forgotten, because the topic may change
        batch: list[Waiting] = []
        later: list[Waiting] = []
        ids = set[str]()
        size_bytes = 0
        while self._waiting and len(batch) < self._batch_max:
            message = self._waiting[0].message
            if isinstance(message.id, str) and message.id in ids:
                later.append(self._waiting.popleft())
                continue
            size_bytes += len(message.data) + len(message.notes or b"") + _MESSAGE_OVERHEAD_BYTES
            if batch and size_bytes > _BATCH_BYTES_MAX:
                break
            batch.append(self._waiting.popleft())
            if isinstance(message.id, str):
                ids.add(message.id)
        self._waiting.extendleft(reversed(later))
        return batch

    def call(self, batch: list[Waiting], *, is_in_step: bool | None = None, job: FamilyJob | None = None) -> Call:
        """Builds the request for a batch. A sender outside the callers' context must pass their `is_in_step`."""
        fields: dict[str, Any]
        if len(batch) == 1:  # nodes have a faster path for this form
            fields = msgspec.structs.asdict(batch[0].message)
        else:
            fields = {"messages": [item.message for item in batch]}
        if JobWithId in [type(item.message) for item in batch]:
            fields["describe_duplicates"] = True
        if job is not None:
            fields |= {"publisher_topic": job.topic, "publisher_id": job.id}
        if not self._is_id_unconfirmed:
            self._request_id = new_request_id()
        request = call(PublishRequest(topic=self._topic, request_id=self._request_id, **fields))
        return request if is_in_step is None else msgspec.structs.replace(request, is_in_step=is_in_step)

    def stored(self, batch: list[Waiting], body: bytes) -> None:
        self._is_id_unconfirmed = False
        if len(batch) == 1:
            single = _decode_one(body)
            dead = [single.id] if single.dead else []
            if single.duplicate:
                is_finished = bool(single.finished)
                batch[0].stored(_duplicate(single.id, single.existing, is_dead=bool(dead), is_finished=is_finished))
            else:
                batch[0].stored(Published(single.id, duplicate=False))
        else:
            response = _decode_batch(body)
            duplicates = set(response.duplicates)
            dead = response.dead or []
            finished = set(response.finished or ())
            existing = {message.id: message for message in response.existing or ()}
            for item, name in zip(batch, response.ids, strict=True):
                if name in duplicates:
                    item.stored(
                        _duplicate(name, existing.get(name), is_dead=name in dead, is_finished=name in finished)
                    )
                else:
                    item.stored(Published(name, duplicate=False))
        if dead:
            _log.warning(
                "Not published: %s has dead letters with the ids %s. Try those again with redrive(ids=...) "
                "or remove them with purge(ids=...) and publish again.",
                self._topic,
                ", ".join(dead),
            )

    def refused(self, batch: list[Waiting], error: SimpulError) -> None:
        """Handles the failure of a batch's request, by reporting the error or by sending parts of the batch again.

        If the error names one message, the others are sent without it. A batch that is too large is split.
        """
        error = self.error_for_callers(error)
        self._is_id_unconfirmed |= error.is_repeat and error.retry == "no"
        found = _MESSAGE_INDEX.match(str(error.fields.get("field", "")))
        if len(batch) == 1 or error.retry == "same-id" or error.status == 503:
            self._refuse(batch, error)
        elif found:
            index = int(found[1])
            self._refuse([batch[index]], error)
            self._resend.appendleft(batch[:index] + batch[index + 1 :])
        elif error.code == "batch_too_large":
            self._batch_max = int(error.fields["limit"])
            parts = [batch[start : start + self._batch_max] for start in range(0, len(batch), self._batch_max)]
            self._resend_first(parts)
        elif error.code == "topic_full" or _is_body_too_large(error):
            # Some of the messages may fit, so the batch is sent again in halves. Once a single message is refused with
            # `topic_full`, the remaining parts fail too (see below), which keeps the messages in order.
            middle = len(batch) // 2
            self._resend_first([batch[:middle], batch[middle:]])
            return
        else:
            self._refuse(batch, error)
        if error.code == "topic_full":
            while self._resend:
                self._refuse(self._resend.popleft(), error)

    def error_for_callers(self, error: SimpulError) -> SimpulError:
        """The error of the latest request, as the callers of its messages get it."""
        _name_field_as_in_batch(error)
        return error_of_resent_part(error) if self._is_id_unconfirmed else error

    def _resend_first(self, parts: list[list[Waiting]]) -> None:
        """Queues the parts of a batch in their order, ahead of all others."""
        self._resend.extendleft(reversed(parts))

    def _refuse(self, batch: list[Waiting], error: SimpulError) -> None:
        for item in batch:
            item.refused(error)


def _is_body_too_large(error: SimpulError) -> bool:
    """Whether a node or a proxy has refused the size of the body. The errors of a proxy have no code."""
    return isinstance(error, BodyTooLarge) or (error.status == 413 and not error.code)


def _name_field_as_in_batch(error: SimpulError) -> None:
    """Renames an error's field from `priority` to `messages[0].priority`, for example.

    Programs then see the same form of name whether their message was sent alone or in a batch.
    """
    field = str(error.fields.get("field", ""))
    if re.split(r"[.\[]", field)[0] in OutgoingMessage.__struct_fields__:
        error.fields["field"] = vars(error)["field"] = f"messages[0].{field}"


Publisher = TypeVar("Publisher")


def publisher_of(topic: str, publishers: dict[str, Publisher], make: Callable[[], Publisher]) -> Publisher:
    """Returns the topic's publisher from `publishers`, and creates it if necessary.

    A program may use an unlimited number of topics, such as a reply topic for each request. So the table is cleared
    when it is full. Publishers that are still sending finish on their own.
    """
    if topic not in publishers and len(publishers) >= _PUBLISHERS_MAX:
        publishers.clear()
    return publishers.get(topic) or publishers.setdefault(topic, make())


class _Collected:
    """One of several messages that are published together."""

    def __init__(self, message: OutgoingMessage) -> None:
        self.message = message
        self.published: Published | None = None

    def stored(self, published: Published) -> None:
        self.published = published

    def refused(self, error: SimpulError) -> None:
        raise error


def in_requests(messages: Iterable[OutgoingMessage]) -> Iterator[list[OutgoingMessage]]:
    """Splits messages into lists that each fit into one request."""
    batcher: Batcher[_Collected] = Batcher("")
    for message in messages:
        batcher.add(_Collected(message))
    while batch := batcher.next():
        yield from _split_for_headers([item.message for item in batch])


def _split_for_headers(messages: list[OutgoingMessage]) -> Iterator[list[OutgoingMessage]]:
    """A `Batcher` counts only the data, but baggage may add a kilobyte to each message."""
    has_headers = any(message.headers for message in messages)
    if len(messages) == 1 or not has_headers or len(to_json(messages)) <= _BATCH_BYTES_MAX:
        yield messages
    else:
        middle = len(messages) // 2
        yield from _split_for_headers(messages[:middle])
        yield from _split_for_headers(messages[middle:])


def _send(batcher: Batcher[_Collected], batch: list[_Collected], job: FamilyJob | None) -> Flow[Reply]:
    """Sends a batch. If the topic is full, it is sent again with `job` named as its publisher.

    An ancestor of that job may be waiting for it in the full topic, and can then lend its share of `max_length`.
    """
    try:
        return (yield batcher.call(batch))
    except TopicFull as error:
        if job is None or error.is_repeat:
            raise
        with suppress(ScopeMissing):  # an API key without access to that job
            return (yield batcher.call(batch, job=job))
        raise


def publish_all(topic: str, messages: Iterable[OutgoingMessage], job: FamilyJob | None = None) -> Flow[list[Published]]:
    """Publishes messages with as few requests as possible. Raises the first refusal; later messages are then not
    published.
    """
    batcher: Batcher[_Collected] = Batcher(topic)
    items = [_Collected(message) for message in messages]
    for item in items:
        batcher.add(item)
    try:
        yield from _send_all(batcher, job)
    except SimpulError as error:
        stored = [item.message for item in items if item.published is not None]
        allow_for_published_part(error, len(stored), len(items), has_ids=all(message.id for message in stored))
        raise
    return [item.published for item in items if item.published is not None]


def _send_all(batcher: Batcher[_Collected], job: FamilyJob | None) -> Flow[None]:
    while batch := batcher.next():
        try:
            reply = yield from _send(batcher, batch, job)
        except SimpulError as error:
            if not isinstance(error, BatchTooLarge) and not _is_body_too_large(error):
                reported = batcher.error_for_callers(error)
                if reported is error:
                    raise
                raise reported from error
            batcher.refused(batch, error)
        else:
            batcher.stored(batch, reply.body)

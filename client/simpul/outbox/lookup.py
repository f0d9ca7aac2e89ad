"""The requests with which a relay finds the jobs of a topic, and the room that it has for more."""

from __future__ import annotations

import sys
from contextlib import suppress
from dataclasses import dataclass

import msgspec

from simpul.api_types import PeekedPage
from simpul.errors import MessageUnknown, SubscriptionUnknown
from simpul.queue import topic_admin
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import TopicStatus, status_of
from simpul.tasks import jobs
from simpul.transport.call import Flow

_PAGE_SIZE = 100
_LOOKUPS_PER_PAGE = 10
"""A page costs about as much as this many single lookups."""


@dataclass
class Queue:
    """A topic, or one of its subscriptions."""

    name: str
    subscription: str | None = None


class Lookup:
    """Serves one sweep of one topic. If the topic has subscriptions, each of them has a copy of a job."""

    def __init__(self, topic: str) -> None:
        self.pending: set[str] = set()
        """The ids of jobs that need no lookup, because they were listed as pending."""
        self._topic = topic
        self._subscriptions: tuple[str, ...] | None = None

    def list_pending(self, rows: int) -> Flow[None]:
        """Reads the topic's backlog in pages, as far as that is cheaper than a lookup for each row."""
        pages_left = rows // _LOOKUPS_PER_PAGE
        for queue, status in (yield from self._queues()):
            for state in ("delayed", "waiting", "ready"):
                offset: int | None = 0
                while offset is not None and 0 < getattr(status, state) - offset <= pages_left * _PAGE_SIZE:
                    reply = yield topic_admin.peek(queue, state, _PAGE_SIZE, offset)
                    page = msgspec.json.decode(reply.body, type=PeekedPage)
                    self.pending.update(message.id for message in page.messages)
                    offset, pages_left = page.next, pages_left - 1

    def has_ended(self, job_id: str) -> Flow[bool | None]:
        """None if the cluster lacks the job."""
        with suppress(MessageUnknown):
            return (yield from jobs.has_ended(Queue(self._topic), job_id))
        if self._subscriptions is None:
            self._subscriptions = status_of((yield read_topic(self._topic)).body).subscriptions
        copies: list[bool] = []
        for subscription in self._subscriptions:
            with suppress(MessageUnknown, SubscriptionUnknown):
                copies.append((yield from jobs.has_ended(Queue(self._topic, subscription), job_id)))
        return all(copies) if copies else None

    def room(self) -> Flow[int]:
        """How many jobs fit before `drop_oldest` removes the last copy of another, which a relay would then miss.

        So one subscription that is always full does not keep a job from the others.
        """
        queues = yield from self._queues()
        return max((_room_in(status) for _, status in queues), default=0)

    def _queues(self) -> Flow[list[tuple[Queue, TopicStatus]]]:
        """The queues that receive the topic's jobs."""
        status = status_of((yield read_topic(self._topic)).body)
        queues = [] if status.subscriptions else [(Queue(self._topic), status)]
        for name in status.subscriptions:
            with suppress(SubscriptionUnknown):
                queues.append((Queue(self._topic, name), status_of((yield read_topic(self._topic, name)).body)))
        return queues


def _room_in(status: TopicStatus) -> int:
    max_length = status.settings.get("max_length")
    if max_length is None or status.settings.get("overflow") != "drop_oldest":
        return sys.maxsize
    return max(max_length - status.ready - status.delayed - status.inflight - status.waiting, 0)

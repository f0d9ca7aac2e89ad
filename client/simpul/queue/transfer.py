"""The results of a topic's export and import, and the helpers that `topic_export` and `topic_import` share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import msgspec

from simpul.queue import topic_settings
from simpul.queue.export_file import LATEST_FORMAT
from simpul.queue.message import Source
from simpul.transport.call import Flow

Progress = Callable[[int], object]


@dataclass
class QueueName:
    """A topic or a subscription."""

    name: str
    subscription: str | None


@dataclass
class Exported:
    """What was written."""

    messages: int = 0
    subscriptions: int = 0
    schedules: int = 0
    inflight: int = 0
    """Messages that workers had. They are imported as ready, so their work may be done twice."""
    cancelling: int = 0
    """Messages that were being cancelled. They are imported as dead letters."""
    in_batches: int = 0
    """Members of batches. They are imported without their batches."""
    after_batches: int = 0
    """Messages that waited for a batch to end. They are imported as dead letters."""
    was_paused: bool = True
    """Whether publishing and all deliveries were paused. If not, messages that moved meanwhile may be missing."""
    format: int = LATEST_FORMAT
    """The version of the export format."""
    streams = 0  # no field, because programs may unpack or compare all fields
    """Jobs whose streams are left out."""


@dataclass
class Imported:
    """The outcome of an import."""

    messages: int = 0
    """Messages that were stored."""
    present: int = 0
    """Messages that were there already."""
    expired: int = 0
    """Messages that were not stored because they have expired."""
    taken: int = 0
    """Messages that were not stored because other messages have their ids."""
    taken_ids: list[str] = field(default_factory=list)
    """The first ten of these ids."""
    subscriptions: int = 0
    schedules: int = 0
    is_paused: bool = False
    """Whether something is paused, because it was in the exported topic."""
    unreserved: int = 0
    """Imported messages that reserve no memory for their end, because Redis had no room for that."""
    signals: int = 0
    """Signals that were added to jobs which were there already."""


def state_of(place: QueueName) -> Flow[dict[str, Any]]:
    state: dict[str, Any] = msgspec.json.decode((yield topic_settings.read_topic(place.name, place.subscription)).body)
    return state


def require_whole(topic: Source) -> None:
    if topic.subscription is not None:
        raise ValueError(f"A topic is moved with all its subscriptions: name {topic.name} without {topic.subscription}")

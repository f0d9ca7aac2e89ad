"""Depth and rates of topics during the last 24 hours, for the charts of the console. Each node keeps its own."""

from __future__ import annotations

from array import array
from collections import deque
from collections.abc import Mapping

import msgspec

from simpul_server.queue.listing.topic_counts import Name

MOMENTS_KEPT = 24 * 60
TOPICS_KEPT = 200
"""Number of topics in one sample. With them, a day takes about 12 MB."""

Values = tuple[int, int, float, float]
"""The fields of a TopicMoment after its time."""
_WIDTH = 4


class TopicMoment(msgspec.Struct):
    """A topic or a subscription at one moment."""

    at_ms: int
    """The moment, in milliseconds since 1970 by the clock of this node."""
    depth: int | None = None
    """Messages, without dead letters; null, like the other values, if the topic was not recorded then."""
    dead: int | None = None
    """Dead letters."""
    published_per_s: float | None = None
    """Messages published per second, over about the minute before."""
    acknowledged_per_s: float | None = None
    """Messages acknowledged per second, over about the minute before."""


class TopicHistory:
    def __init__(self) -> None:
        self._moments: deque[tuple[int, tuple[Name, ...], array[float]]] = deque(maxlen=MOMENTS_KEPT)

    def keep(self, at_ms: int, topics: Mapping[Name, Values]) -> None:
        # Samples share the objects of their names, which may be long.
        known = {name: name for name in self._moments[-1][1]} if self._moments else {}
        names = tuple(known.get(name, name) for name in topics)
        self._moments.append((at_ms, names, array("d", (value for values in topics.values() for value in values))))

    def of(self, name: Name) -> list[TopicMoment]:
        found = []
        for at_ms, names, values in self._moments:
            if name in names:
                start = _WIDTH * names.index(name)
                depth, dead, published, acknowledged = values[start : start + _WIDTH]
                found.append(TopicMoment(at_ms, int(depth), int(dead), published, acknowledged))
            elif found:
                found.append(TopicMoment(at_ms))
        return found

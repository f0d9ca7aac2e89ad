"""Finds how long `drain(pauses=True)` must wait for the jobs that a rate or the pause of an ordering key holds back."""

from __future__ import annotations

import logging
import math
from collections.abc import Iterable, Iterator
from typing import Any

import msgspec

from simpul.common import clock
from simpul.queue.topic_settings import read_topic

WAITS_WITHOUT_PROGRESS_MAX = 200
"""A job whose attempts do not count may pause its key for ever, and a schedule may publish faster than a rate."""
_BUCKETS_PER_WINDOW = 50
"""The server counts all deliveries within such a part of a rate's window at the time of the last."""
_TICK_S = 0.001
_GIVES_UP = "drain() returns although jobs of %s still wait for a rate or a paused key: %d waits have not reduced them"
_log = logging.getLogger("simpul")


class FlowWaits:
    """The waits of one `drain`. All times are by `steady_s`."""

    def __init__(self, fixture: Any) -> None:
        self._fixture = fixture
        self._backlog = math.inf
        self._waits_without_progress = 0

    def next_end(self, queues: Iterable[tuple[str, str | None]], *, before: float) -> float | None:
        """When the first wait of these topics and subscriptions ends, if that is earlier than `before`."""
        ends: list[tuple[float, str]] = []
        backlog = 0
        for topic, subscription in queues:
            state = msgspec.json.decode(self._fixture._call(read_topic(topic, subscription)).body)
            backlog += state["ready"] + state["delayed"] + state["waiting"]
            if not state["settings"]["paused_out"]:
                ends += [(end, topic) for end in (*self._ends_of_rates(state), *self._ends_of_pauses(state))]
        if not ends or min(ends)[0] >= before:
            return None
        end, topic = min(ends)
        self._waits_without_progress += backlog >= self._backlog
        self._backlog = backlog
        if self._waits_without_progress >= WAITS_WITHOUT_PROGRESS_MAX:
            _log.warning(_GIVES_UP, topic, self._waits_without_progress)
            return None
        return end

    def _ends_of_rates(self, state: dict[str, Any]) -> Iterator[float]:
        settings = state["settings"]
        has_free_slot = state["inflight"] < (settings["concurrency"] or math.inf)
        is_over_rate = state["ready"] and has_free_slot
        if is_over_rate and settings["rate_per_s"]:
            yield clock.steady_s() + 1 / settings["rate_per_s"]
        if (is_over_rate and settings["rate"]) or state["rate_held"]:
            yield self._end_of_window(settings["per_ms"] / 1000)

    def _end_of_window(self, per_s: float) -> float:
        """When the oldest deliveries leave a rate's window. Those of other consumers have left it after `per_s`."""
        now = clock.steady_s()
        drained_at: tuple[float, ...] = self._fixture._drained_at
        times = [at for at in drained_at if at + per_s + _TICK_S > now] or [now]
        return max(at for at in times if at <= times[0] + per_s / _BUCKETS_PER_WINDOW) + per_s + _TICK_S

    def _ends_of_pauses(self, state: dict[str, Any]) -> Iterator[float]:
        if not (state.get("limited_keys") and state["delayed"]):
            return
        source = self._fixture.topic(state["topic"], msgspec.Raw, subscription=state["subscription"])
        for key, limits in source.key_limits().items():
            left_s = limits.get("paused_for", math.inf)
            if left_s < math.inf and source.search(key=key, state="delayed", max=1):
                yield clock.steady_s() + left_s

"""Warns that a redrive has filled a queue with `drop_oldest`, which then loses ready messages.

The result is only a hint. A store error shortens it, and never changes the outcome of the redrive.
"""

import asyncio
from contextlib import suppress
from typing import NamedTuple

from simpul_server.api.scope import Access
from simpul_server.errors import SimpulError
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.settings import subscriptions_in, unpack
from simpul_server.queue.context import QueueContext
from simpul_server.queue.elsewhere import listed, listed_topics, may_see
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Reply


class _Fill(NamedTuple):
    is_full: bool
    dropped: int
    """The queue's counter of dropped messages."""


class OverflowWarnings:
    """Watches the queue that gets the letters of one request."""

    def __init__(self, queues: QueueContext, target: Topic, access: Access) -> None:
        self._queues = queues
        self._target = target
        self._access = access
        self._before: dict[str | None, _Fill] | None = None

    async def before_move(self) -> None:
        """Call this before letters arrive from another queue. Only those drop messages, or reach subscriptions."""
        self._before = {}
        with suppress(SimpulError):
            state = await self._queues.scripts.call(INSPECT, self._target)
            if subscriptions := subscriptions_in(state.settings):
                self._before = await self._read([*subscriptions])
            elif fill := _fill_of(state):
                self._before = {None: fill}

    async def after_redrive(self) -> list[str]:
        before = self._before or {}
        after = await self._read([self._target.subscription] if self._before is None else list(before))
        drops = {name: fill.dropped - before.get(name, fill).dropped for name, fill in after.items()}
        warnings = []
        if dropping := [name for name, count in drops.items() if count > 0]:
            total = sum(drops[name] for name in dropping)
            warnings.append(
                f"During this redrive, drop_oldest dropped {total} message(s) from {self._named(dropping)}."
            )
        if full := [name for name, fill in after.items() if fill.is_full]:
            warnings.append(
                f"There is no room left in {self._named(full)}, so with drop_oldest the next publish drops the oldest "
                "ready messages. To keep them, raise max_length."
            )
        return warnings

    async def _read(self, subscriptions: list[str | None]) -> dict[str | None, _Fill]:
        """Those of the target's queues that have `drop_oldest`. None stands for the topic's own queue."""
        fills = {}
        with suppress(SimpulError):
            queues = [self._queues.topics.get(self._target.name, name) for name in subscriptions]
            states = await asyncio.gather(*(self._queues.scripts.call(INSPECT, queue) for queue in queues))
            for name, state in zip(subscriptions, states, strict=True):
                if fill := _fill_of(state):
                    fills[name] = fill
        return fills

    def _named(self, subscriptions: list[str | None]) -> str:
        topic = listed_topics(self._access, [self._target.name])
        names = [name for name in subscriptions if name is not None]
        if names and may_see(self._access, self._target.name):
            return f"the subscription(s) {listed(names)} of {topic}"
        return topic


def _fill_of(state: Reply) -> _Fill | None:
    """None for a queue that never drops messages."""
    settings = unpack(state.settings)
    if settings.overflow != "drop_oldest" or not settings.max_length:
        return None
    length = state.ready + state.delayed + state.inflight + state.waiting
    return _Fill(length >= settings.max_length, state.dropped)

"""The heartbeat of workers: it keeps them in the cluster's list of workers, and hears of cancels."""

from __future__ import annotations

import asyncio
import itertools
import logging
import os
import socket
import threading
from collections.abc import AsyncIterator, Callable, Collection, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager, suppress
from typing import Any

import msgspec

from simpul.aio.base_client import AsyncBaseClient
from simpul.api_types import HEARTBEAT_TOPICS_MAX, HeartbeatRequest
from simpul.common.owner import process_owner
from simpul.common.seconds import to_ms
from simpul.error import NoAnswer, SimpulError
from simpul.queue.worker_options import RegisteredWorker
from simpul.transport.call import GIVEN_BACK_WITHIN_S, Call, call

_WAIT_S = 20.0
_WHILE_CANCELLING_S = 0.5
"""The wait while a cancel is known. Each answer repeats it, so it also reaches a message that was still on its way."""
_PAUSE_S = 0.5
_REFUSED_PAUSE_S = 10.0
"""The pause after a refusal that lasts, as that of nodes which are not upgraded yet."""
_log = logging.getLogger("simpul")
_names: set[str] = set()
_naming = threading.Lock()

Tell = Callable[[str, Collection[str]], None]
"""Gets a topic, and the ids of its messages that are cancelled."""


class _Heard(msgspec.Struct):
    cancelling: list[dict[str, str]] = []


class Heartbeat:
    """The heartbeat of the workers that one request can name: some topics, with the same subscription or none."""

    def __init__(self, client: AsyncBaseClient, workers: Sequence[RegisteredWorker]) -> None:
        self.workers = workers
        self._client = client

    @contextmanager
    def named(self) -> Iterator[str]:
        """The name under which the workers consume. Further heartbeats of a process get a number."""
        numbered = (f"{process_owner()}/{number}" for number in itertools.count(2))
        with _naming:
            name = next(one for one in itertools.chain([process_owner()], numbered) if one not in _names)
            _names.add(name)
        try:
            yield name
        finally:
            _names.discard(name)

    @asynccontextmanager
    async def beating(self, name: str, concurrency: int, tell: Tell, stop: asyncio.Event) -> AsyncIterator[None]:
        """The workers are listed during this block. An unforeseen error sets `stop`, and is raised at the end."""
        beats = asyncio.create_task(self._beat(name, concurrency, tell))
        beats.add_done_callback(lambda _: stop.set())
        try:
            yield
        finally:
            beats.cancel()
            await asyncio.wait([beats])
            # Without this, the entry ends by itself.
            with suppress(SimpulError):
                await self._client._call(self._request(name, 0, leaving=True), timeout_s=GIVEN_BACK_WITHIN_S)
        if not beats.cancelled():
            beats.result()

    def _request(self, name: str, wait_s: float, **fields: Any) -> Call:
        request = HeartbeatRequest(
            consumer=name,
            topics=[one.topic.name for one in self.workers],
            subscription=self.workers[0].topic.subscription,
            wait_ms=to_ms(wait_s) or None,
            **fields,
        )
        return call(request, wait_s)._replace(is_optional=True)

    async def _beat(self, name: str, concurrency: int, tell: Tell) -> None:
        about = {"host": socket.gethostname()[:200] or None, "pid": os.getpid(), "concurrency": concurrency}
        known: list[dict[str, str]] = []
        told = ""
        while True:
            request = self._request(name, _WHILE_CANCELLING_S if known else _WAIT_S, known=known or None, **about)
            try:
                heard = msgspec.json.decode((await self._client._call(request)).body, type=_Heard).cancelling
            except SimpulError as error:
                lasts = error.retry == "no" or error.code == "script_absent"
                if lasts and not isinstance(error, NoAnswer) and told != error.code:
                    told = error.code
                    _log.info("this worker is not listed, and hears of cancels late: %s", error)
                await asyncio.sleep(_REFUSED_PAUSE_S if lasts else _PAUSE_S)
                continue
            for topic in {one["topic"] for one in heard}:
                tell(topic, {one["id"] for one in heard if one["topic"] == topic})
            if not heard and not known:
                # A node that is stopping answers at once.
                await asyncio.sleep(_PAUSE_S / 10)
            known = heard


def heartbeats_for(client: AsyncBaseClient, workers: Sequence[RegisteredWorker]) -> Iterator[Heartbeat]:
    for subscription in dict.fromkeys(one.topic.subscription for one in workers):
        own = [one for one in workers if one.topic.subscription == subscription]
        for start in range(0, len(own), HEARTBEAT_TOPICS_MAX):
            yield Heartbeat(client, own[start : start + HEARTBEAT_TOPICS_MAX])

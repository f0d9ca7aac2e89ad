"""Combines the cache reads that the tasks of an event loop begin in the same iteration into one `mget`.

The shared request is only a shortcut. If it fails in any way, each caller sends its own request, and so gets its own
retries and errors.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any, NamedTuple, Protocol

from simpul.api_types import GET_MANY_MAX, GetRequest
from simpul.cache.cache_calls import Read
from simpul.cache.reader import CacheReader
from simpul.common.clock import steady_s
from simpul.common.host.next_iteration import next_iteration
from simpul.error import NoAnswer, SimpulError
from simpul.transport import tracing
from simpul.transport.call import Flow, Result

SHARED_S = 1.0
"""How many seconds a shared request may take, but at most a third of the client's timeout. A shard that hangs delays
the keys of other shards by no more than that."""
PAUSE_S = 10.0
"""For how many seconds no reads are combined after a shared request found a node or a shard unavailable."""
_log = logging.getLogger("simpul")


class _Client(Protocol):
    _cache_reader: CacheReader
    _timeout_s: float

    async def _run(self, flow: Flow[Result], spent_s: float = 0.0) -> Result: ...


class _Caller(NamedTuple):
    key: str
    result: asyncio.Future[Read | None]
    """None if the caller must send its own request."""
    trace_context: str | None


class SharedReads:
    def __init__(self, start: Callable[[Coroutine[Any, Any, None], str], asyncio.Task[None]]) -> None:
        """`start` runs a coroutine in a task that belongs to no caller."""
        self._start = start
        self._loop = asyncio.get_running_loop()
        self._groups: dict[bool, list[_Caller]] = {}
        """The callers whose request is not sent yet, by `strong`."""
        self._paused_until = 0.0
        self._ready = getattr(self._loop, "_ready", None)
        """The callbacks that are about to run, if the loop shows them, as those of asyncio do."""

    def is_alone(self) -> bool:
        """Whether no other task can begin a read in this iteration. Then a read need not wait for the next."""
        # An eager task factory starts tasks that were never ready.
        return self._ready is not None and not self._ready and not self._groups and not self._loop.get_task_factory()

    async def read(self, client: _Client, key: str, *, strong: bool) -> Read:
        began_at, spent_s = steady_s(), 0.0
        group = self._groups.get(strong)
        if group is None and began_at >= self._paused_until:
            # The first caller lets the other ready tasks run. If none joins, it needs no task and no future.
            first = self._groups[strong] = []
            try:
                await next_iteration()
            finally:
                if not first:
                    del self._groups[strong]
            group = first if self._groups.get(strong) is first else None
        if group is not None:
            if not group:
                self._loop.call_soon(self._send_group, client, strong)
            if tracing.is_on():
                with tracing.request("POST", GetRequest.path, ()) as headers:
                    read = await self._join(group, key, headers.get(tracing.MESSAGE_HEADER))
            else:
                read = await self._join(group, key, None)
            if read is not None:
                return read
            spent_s = min(steady_s() - began_at, _limit_s(client))
        return await client._run(client._cache_reader.read(key, strong=strong), spent_s)

    def _join(self, group: list[_Caller], key: str, trace_context: str | None) -> asyncio.Future[Read | None]:
        result: asyncio.Future[Read | None] = self._loop.create_future()
        group.append(_Caller(key, result, trace_context))
        return result

    def _send_group(self, client: _Client, strong: bool) -> None:
        group = [caller for caller in self._groups.pop(strong) if not caller.result.done()]
        for at in range(0, len(group), GET_MANY_MAX):
            callers = group[at : at + GET_MANY_MAX]
            task = self._start(self._send(client, callers, strong), "simpul reads")
            task.add_done_callback(partial(_release, callers))  # also if it is cancelled before it starts

    async def _send(self, client: _Client, callers: list[_Caller], strong: bool) -> None:
        try:
            keys = [*dict.fromkeys(caller.key for caller in callers)]
            contexts = tuple(caller.trace_context for caller in callers if caller.trace_context)
            flow = client._cache_reader.read_batch(keys, strong=strong, is_optional=True, linked_to=contexts)
            async with asyncio.timeout(_limit_s(client)):
                reads = dict(zip(keys, await client._run(flow), strict=True))
        except (SimpulError, TimeoutError, ValueError) as error:  # ValueError: a key has no form in UTF-8
            _log.debug("A request for %d reads failed, so each is sent alone: %r", len(callers), error)
            if isinstance(error, (NoAnswer, TimeoutError)) or getattr(error, "status", 0) >= 500:
                self._paused_until = steady_s() + PAUSE_S
            return
        for key, result, _ in callers:
            if not result.done():
                result.set_result(reads[key])


def _limit_s(client: _Client) -> float:
    return min(SHARED_S, client._timeout_s / 3)


def _release(callers: list[_Caller], _task: asyncio.Task[None]) -> None:
    for caller in callers:
        if not caller.result.done():
            caller.result.set_result(None)

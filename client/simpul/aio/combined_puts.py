"""Combines the puts that the tasks of an event loop begin in the same iteration into one request with one id.

A put is sent at once if no other is pending. Concurrent ones ask the node whether it combines puts, and are combined
from then on. If a request is refused, each of its puts is sent alone, and so gets its own retries and errors.
Those puts then arrive behind later calls, so a put that looks invalid joins no group.
`combined-puts.ts` has the same rules, and "Combined puts" in docs/internals.md has the protocol.
"""

from __future__ import annotations

import asyncio
import copy
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Protocol

import msgspec

from simpul.aio.shutdown import ShutdownGuard
from simpul.cache.put_validity import looks_valid
from simpul.common.clock import steady_s
from simpul.error import NoAnswer
from simpul.transport import tracing
from simpul.transport.call import Call, Reply
from simpul.transport.combined_exchange import CombinedExchange, NothingStored
from simpul.transport.nodes import Nodes
from simpul.transport.request_id import new_request_id
from simpul.transport.retry_policy import Exchange

PUTS_MAX = 16
"""Small, so that the client can prepare one request while the node handles another."""
BYTES_MAX = 7_500
"""For the puts of one request. Some firewalls refuse bodies above 8 kB, and nginx buffers them in files."""
PAUSE_S = 10.0
"""For how many seconds no puts are combined after a combined request has failed."""
_HEADER = {"Simpul-Combine": "1"}
_OFFER = b'"combines":true'
_OWN_ID = b',"request_id":'
"""Begins the last field of a single put. It is cut off, because a combined request has one id for all puts."""


class _Client(Protocol):
    _nodes: Nodes
    _fail_fast: bool

    async def _send(
        self, call: Call, headers: Mapping[str, str], timeout_s: float, exchange: Exchange | None = None
    ) -> Reply: ...


class _Put(msgspec.Struct):
    call: Call
    headers: Mapping[str, str]
    outcome: asyncio.Future[Reply | NothingStored]


class _Stored(msgspec.Struct):
    versions: list[int]


_decode = msgspec.json.Decoder(_Stored).decode


class _Group:
    """The puts of one request. Its task ends when all their callers are cancelled."""

    task: asyncio.Task[None]

    def __init__(self, client: _Client, timeout_s: float) -> None:
        self.client = client
        self.nodes = client._nodes
        self.timeout_s = timeout_s
        self.puts: list[_Put] = []
        self.room_bytes = BYTES_MAX

    def takes(self, client: _Client, call: Call, timeout_s: float) -> bool:
        has_room = len(self.puts) < PUTS_MAX and len(call.body) <= self.room_bytes
        is_alike = client._fail_fast == self.client._fail_fast and client._nodes is self.nodes
        return has_room and is_alike and timeout_s == self.timeout_s

    @property
    def waiting(self) -> list[_Put]:
        return [put for put in self.puts if not put.outcome.done()]

    async def reply_to(self, put: _Put) -> Reply:
        outcome = await put.outcome
        if isinstance(outcome, Reply):
            return outcome
        call = msgspec.structs.replace(put.call, spent_s=outcome.spent_s)
        return await self.client._send(call, put.headers, self.timeout_s)

    async def send(self, exchange: Exchange, headers: Mapping[str, str]) -> Reply:
        """Sends the request. If this task is cancelled while a caller still waits, it retries with the same id."""
        while True:
            try:
                return await self.client._send(exchange.call, headers, self.timeout_s, exchange)
            except asyncio.CancelledError:
                await asyncio.sleep(0)  # at a shutdown, the cancelled callers begin to wait again
                if not self.waiting:
                    raise
                self.task.uncancel()
                exchange.interrupted()


class CombinedPuts:
    def __init__(self) -> None:
        self.unsent_groups: list[_Group] = []
        """They are sent in the next iteration. Only the last one takes further puts."""
        self._loop = asyncio.get_running_loop()
        self._guard = ShutdownGuard()
        self._is_offered = False
        self._paused_until = 0.0

    async def send(self, client: _Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        guard = self._guard
        is_guarded = guard.enter()
        try:
            may_join = guard.pending > 1 and not call.is_in_step and len(call.body) <= BYTES_MAX // 2
            if may_join and self._is_offered and looks_valid(call.body):
                put = _Put(call, headers, self._loop.create_future())
                group = self._join(client, put, timeout_s)
                try:
                    return await group.reply_to(put)
                except asyncio.CancelledError:
                    await self._on_cancelled(group, put, must_finish=is_guarded and guard.is_shutting_down())
                    raise
                except GeneratorExit:
                    if not put.outcome.done():
                        guard.warn_of_loss(call, "its task was destroyed")
                    raise
            try:
                if may_join and not self._is_offered:
                    return self._note_offer(await client._send(call, {**headers, **_HEADER}, timeout_s))
                return await client._send(call, headers, timeout_s)
            except asyncio.CancelledError:
                if is_guarded and guard.is_shutting_down():
                    await guard.finish(call, client._send(call, headers, timeout_s))
                raise
        finally:
            guard.leave()

    async def flush(self) -> None:
        """Waits until `unsent_groups` are sent, so that requests leave in the order of their calls."""
        last = self.unsent_groups[-1]
        last.room_bytes = 0  # a later put must not overtake the caller
        while last in self.unsent_groups:  # noqa: ASYNC110 - one iteration, unless its task must be started again
            await asyncio.sleep(0)

    async def flush_before(self, client: _Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> None:
        """Flushes before another request, which a shutdown in that iteration must not drop."""
        # `send` finishes a put, and nobody needs the response to a long poll.
        is_guarded = not (call.may_combine or call.waits_s or self._guard.is_shutting_down())
        try:
            await self.flush()
        except asyncio.CancelledError:
            if is_guarded and self._guard.is_shutting_down():
                await self._guard.finish(call, client._send(call, headers, timeout_s))
            raise

    async def _on_cancelled(self, group: _Group, put: _Put, *, must_finish: bool) -> None:
        if must_finish:
            if put.outcome.cancelled():
                put.outcome = self._loop.create_future()
            await self._guard.finish(put.call, group.reply_to(put))
        if not group.waiting:
            group.task.cancel()

    def _note_offer(self, reply: Reply) -> Reply:
        self._is_offered = _OFFER in reply.body and steady_s() >= self._paused_until
        return reply

    def _join(self, client: _Client, put: _Put, timeout_s: float) -> _Group:
        group = self.unsent_groups[-1] if self.unsent_groups else None
        if group is None or not group.takes(client, put.call, timeout_s) or group.task.cancelling():
            group = _Group(client, timeout_s)
            self.unsent_groups.append(group)
            self._start(group)
        group.puts.append(put)
        group.room_bytes -= len(put.call.body)
        return group

    def _start(self, group: _Group) -> None:
        # Not `create_task`, because an eager task factory would send the group before others can join.
        group.task = asyncio.Task(self._send_group(group), loop=self._loop, name="simpul puts")
        group.task.add_done_callback(partial(self._on_task_done, group))

    async def _send_group(self, group: _Group) -> None:
        self.unsent_groups.remove(group)
        group.puts = group.waiting
        outcomes: list[Reply | NothingStored] = []
        try:
            if len(group.puts) > 1:
                outcomes += await self._send_combined(group)
            else:
                outcomes += [await _send_single(group, put) for put in group.puts]
        except NothingStored as refusal:
            self._pause()
            outcomes += [refusal] * len(group.puts)
        except Exception as error:  # each caller raises it
            self._pause()
            for put in group.waiting:
                put.outcome.set_exception(copy.copy(error).with_traceback(error.__traceback__))
            return
        for put, outcome in zip(group.puts, outcomes, strict=True):
            if not put.outcome.done():
                put.outcome.set_result(outcome)

    async def _send_combined(self, group: _Group) -> list[Reply]:
        path, client = group.puts[0].call.path, group.client
        items = b"},".join([put.call.body.rpartition(_OWN_ID)[0] for put in group.puts])
        fields = b'"puts":[%b}],"request_id":"%b"' % (items, new_request_id().encode())

        def body_with_cancelled() -> bytes | None:
            cancelled = [position for position, put in enumerate(group.puts) if put.outcome.done()]
            return b'{%b,"cancelled":%b}' % (fields, msgspec.json.encode(cancelled)) if cancelled else None

        call = Call(path, b"{%b}" % fields, id_needed_s=0.0, amended_body=body_with_cancelled)
        exchange = CombinedExchange(group.nodes, call, group.timeout_s, fail_fast=client._fail_fast)
        with _span_of(group.puts) as headers:
            reply = await group.send(exchange, {**headers, **_HEADER})
        self._note_offer(reply)
        versions = _decode(reply.body).versions
        return [Reply(b'{"ok":true,"version":%d}' % version, reply.sent_at, reply.is_repeat) for version in versions]

    def _pause(self) -> None:
        self._is_offered, self._paused_until = False, steady_s() + PAUSE_S

    def _on_task_done(self, group: _Group, task: asyncio.Task[None]) -> None:
        """No caller waits forever, however the task has ended."""
        if group in self.unsent_groups:  # it was cancelled before it began
            if group.waiting:
                self._start(group)
                return
            self.unsent_groups.remove(group)
        for put in group.waiting:
            error = NoAnswer(f"The task that sent POST {put.call.path} has ended.", "It may have been executed.")
            error.__cause__ = None if task.cancelled() else task.exception()
            put.outcome.set_exception(error)


async def _send_single(group: _Group, put: _Put) -> Reply:
    """Sends a put that no other has joined as an ordinary request."""
    exchange = Exchange(group.nodes, put.call, group.timeout_s, fail_fast=group.client._fail_fast)
    return await group.send(exchange, put.headers)


def _span_of(puts: Sequence[_Put]) -> AbstractContextManager[dict[str, str]]:
    """The span of a combined request, if its puts have spans. Yields the headers that pass it to the node."""
    contexts = [put.headers[tracing.MESSAGE_HEADER] for put in puts if tracing.MESSAGE_HEADER in put.headers]
    return tracing.request("POST", puts[0].call.path, contexts) if contexts else nullcontext({})

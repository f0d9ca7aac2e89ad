"""Combines the puts that tasks begin in the same event-loop iteration into a group, which is sent as one request.

A put is sent at once if no other is pending. Concurrent puts use a header to ask whether the node accepts combined
requests, and are combined once it has said so.

If a combined request is refused, each of its puts is sent separately, and gets its own retries and errors. Later calls
may have overtaken them by then. To keep that rare, a put that looks invalid joins no group.

`combined-puts.ts` has the same rules, and "Combined puts" in docs/internals.md has the protocol.
"""

from __future__ import annotations

import asyncio
import copy
from collections.abc import Mapping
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

CALLS_MAX = 16
"""The most puts in one request. It is small, so that the client prepares one request while the node handles another."""
BYTES_MAX = 7_500
"""The most bytes of puts in one request. Some firewalls refuse bodies above 8 kB, and nginx buffers them in files."""
PAUSE_S = 10.0
"""For how many seconds no puts are combined after a combined request has failed."""
HEADER = {"Simpul-Combine": "1"}
_OFFER = b'"combines":true'
_OWN_ID = b',"request_id":'
"""The start of the last field in a single put's body. That field is cut off, because a group has one request id."""


class Client(Protocol):
    _nodes: Nodes
    _fail_fast: bool

    async def _send(
        self, call: Call, headers: Mapping[str, str], timeout_s: float, exchange: Exchange | None = None
    ) -> Reply: ...


class _Put(msgspec.Struct):
    call: Call
    headers: Mapping[str, str]
    outcome: asyncio.Future[Reply | NothingStored]


class _Group:
    """The puts that share one request, and the task that sends it. The task is cancelled once no caller waits."""

    task: asyncio.Task[None]

    def __init__(self, client: Client, path: str, timeout_s: float) -> None:
        self.client = client
        self.nodes = client._nodes
        self.path = path
        self.timeout_s = timeout_s
        self.puts: list[_Put] = []
        self.room_bytes = BYTES_MAX

    def takes(self, client: Client, call: Call, timeout_s: float) -> bool:
        has_room = len(self.puts) < CALLS_MAX and len(call.body) <= self.room_bytes
        is_alike = client._fail_fast == self.client._fail_fast and client._nodes is self.nodes
        return has_room and is_alike and timeout_s == self.timeout_s and not self.task.cancelling()

    def add(self, put: _Put) -> None:
        self.puts.append(put)
        self.room_bytes -= len(put.call.body)

    @property
    def waiting(self) -> list[_Put]:
        return [put for put in self.puts if not put.outcome.done()]

    def span(self) -> AbstractContextManager[dict[str, str]]:
        """The span of the request, if its calls have spans. Yields the headers that pass it to the node."""
        header = tracing.MESSAGE_HEADER
        contexts = [put.headers[header] for put in self.puts if header in put.headers]
        return tracing.request("POST", self.path, contexts) if contexts else nullcontext({})


class _Stored(msgspec.Struct):
    versions: list[int]


_decode = msgspec.json.Decoder(_Stored).decode


class CombinedPuts:
    def __init__(self) -> None:
        self.unsent_groups: list[_Group] = []
        """The groups that have not been sent yet. They are sent in the next iteration at the latest."""
        self._open_group: _Group | None = None
        """The latest unsent group, which is the only one that further puts can join."""
        self._loop = asyncio.get_running_loop()
        self._is_offered = False
        self._paused_until = 0.0
        self._guard = ShutdownGuard()

    async def send(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        guard = self._guard
        is_guarded = guard.enter()
        try:
            may_join = guard.pending > 1 and not call.is_in_step and len(call.body) <= BYTES_MAX // 2
            if may_join and self._is_offered and looks_valid(call.body):
                put = _Put(call, headers, self._loop.create_future())
                group = self._group_for(client, call, timeout_s)
                group.add(put)
                try:
                    return await _reply_to(group, put)
                except asyncio.CancelledError:
                    await self._on_cancelled(group, put, must_finish=is_guarded and guard.is_shutting_down())
                    raise
                except GeneratorExit:
                    if not put.outcome.done():
                        guard.warn_of_loss(call, "its task was destroyed")
                    raise
            try:
                if may_join and not self._is_offered:
                    return self._note_offer(await client._send(call, {**headers, **HEADER}, timeout_s))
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
        self._open_group = None  # a put that joined this group later would overtake the caller's request
        while last in self.unsent_groups:  # noqa: ASYNC110 - one iteration, unless its task must be started again
            await asyncio.sleep(0)

    async def flush_before(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> None:
        """Flushes the unsent puts before `call` is sent.

        If the event loop shuts down during this wait, `call` is still sent, as it would have been without the wait.
        """
        # A put needs no protection here, because `send` completes it. A program that is ending needs neither a new lock
        # nor the response to a long poll.
        may_be_dropped = call.may_combine or call.waits_s or call.path == "/lock/acquire"
        is_guarded = not (may_be_dropped or self._guard.is_shutting_down())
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
            await self._guard.finish(put.call, _reply_to(group, put))
        if not group.waiting:
            group.task.cancel()

    def _note_offer(self, reply: Reply) -> Reply:
        self._is_offered = _OFFER in reply.body and steady_s() >= self._paused_until
        return reply

    def _pause(self) -> None:
        self._is_offered = False
        self._paused_until = steady_s() + PAUSE_S

    def _group_for(self, client: Client, call: Call, timeout_s: float) -> _Group:
        """The open group if it takes the call, or else a new one."""
        group = self._open_group
        if group is None or not group.takes(client, call, timeout_s):
            group = self._open_group = _Group(client, call.path, timeout_s)
            self.unsent_groups.append(group)
            self._start(group)
        return group

    def _start(self, group: _Group) -> None:
        # The Task is constructed directly, because an eager task factory would send the group before others can join.
        group.task = asyncio.Task(self._send_group(group), loop=self._loop, name="simpul puts")
        group.task.add_done_callback(partial(self._on_task_done, group))

    def _close(self, group: _Group) -> None:
        self.unsent_groups.remove(group)
        if self._open_group is group:
            self._open_group = None

    def _on_task_done(self, group: _Group, task: asyncio.Task[None]) -> None:
        """Restarts the group's task or fails its remaining puts, so that no caller waits forever."""
        if group in self.unsent_groups:  # the task was cancelled before it began
            if group.waiting:
                self._start(group)
                return
            self._close(group)
        for put in group.waiting:
            error = NoAnswer(f"The task that sent POST {group.path} has ended.", "It may have been executed.")
            error.__cause__ = None if task.cancelled() else task.exception()
            put.outcome.set_exception(error)

    async def _send_group(self, group: _Group) -> None:
        """Sends the request, and sets the outcome of each put that still waits."""
        self._close(group)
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
        except Exception as error:  # each caller gets its own copy of the error
            self._pause()
            for put in group.waiting:
                put.outcome.set_exception(copy.copy(error).with_traceback(error.__traceback__))
            return
        for put, outcome in zip(group.puts, outcomes, strict=True):
            if not put.outcome.done():
                put.outcome.set_result(outcome)

    async def _send_combined(self, group: _Group) -> list[Reply]:
        path, client = group.path, group.client
        items = b"},".join([put.call.body.rpartition(_OWN_ID)[0] for put in group.puts])
        fields = b'"puts":[%b}],"request_id":"%b"' % (items, new_request_id().encode())

        def body_with_cancelled() -> bytes | None:
            cancelled = [position for position, put in enumerate(group.puts) if put.outcome.done()]
            return b'{%b,"cancelled":%b}' % (fields, msgspec.json.encode(cancelled)) if cancelled else None

        call = Call(path, b"{%b}" % fields, id_needed_s=0.0, amended_body=body_with_cancelled)
        exchange = CombinedExchange(group.nodes, call, group.timeout_s, fail_fast=client._fail_fast)
        with group.span() as headers:
            reply = await _send_despite_cancel(group, exchange, {**headers, **HEADER})
        self._note_offer(reply)
        versions = _decode(reply.body).versions
        return [Reply(b'{"ok":true,"version":%d}' % version, reply.sent_at, reply.is_repeat) for version in versions]


async def _send_single(group: _Group, put: _Put) -> Reply:
    """Sends a put that no other has joined as an ordinary request."""
    exchange = Exchange(group.nodes, put.call, group.timeout_s, fail_fast=group.client._fail_fast)
    return await _send_despite_cancel(group, exchange, put.headers)


async def _send_despite_cancel(group: _Group, exchange: Exchange, headers: Mapping[str, str]) -> Reply:
    """Sends the request. If the group's task is cancelled while a caller still waits, it retries with the same id."""
    while True:
        try:
            return await group.client._send(exchange.call, headers, group.timeout_s, exchange)
        except asyncio.CancelledError:
            # At a shutdown, the callers were cancelled too. This lets them resume waiting (see `_on_cancelled`).
            await asyncio.sleep(0)
            if not group.waiting:
                raise
            group.task.uncancel()
            exchange.interrupted()


async def _reply_to(group: _Group, put: _Put) -> Reply:
    outcome = await put.outcome
    if isinstance(outcome, Reply):
        return outcome
    call = msgspec.structs.replace(put.call, spent_s=outcome.spent_s)
    return await group.client._send(call, put.headers, group.timeout_s)

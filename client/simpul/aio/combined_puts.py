"""Combines the puts that the tasks of an event loop begin in the same iteration into one request with one id.

A put is sent at once if no other is pending. Concurrent ones ask the node whether it combines puts, and are combined
from then on. If a request is refused, each of its puts is sent alone, and so gets its own retries and errors.
Those puts then arrive behind later calls, so a put that looks invalid joins no group.
`combined-puts.ts` has the same rules, and "Combined puts" in docs/internals.md has the protocol.
"""

from __future__ import annotations

import asyncio
import copy
from collections.abc import Mapping

import msgspec

from simpul.aio.combining import BYTES_MAX, HEADER, Client, Combiner, Group, Member
from simpul.aio.shutdown import ShutdownGuard
from simpul.cache.put_validity import looks_valid
from simpul.transport.call import Call, Reply
from simpul.transport.combined_exchange import CombinedExchange, NothingStored
from simpul.transport.request_id import new_request_id
from simpul.transport.retry_policy import Exchange

_OWN_ID = b',"request_id":'
"""Begins the last field of a single put. It is cut off, because a combined request has one id for all puts."""


_Put = Member[NothingStored]
_Group = Group[NothingStored]


class _Stored(msgspec.Struct):
    versions: list[int]


_decode = msgspec.json.Decoder(_Stored).decode


class CombinedPuts(Combiner[NothingStored]):
    def __init__(self) -> None:
        super().__init__("simpul puts")
        self._guard = ShutdownGuard()

    async def send(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        guard = self._guard
        is_guarded = guard.enter()
        try:
            may_join = guard.pending > 1 and not call.is_in_step and len(call.body) <= BYTES_MAX // 2
            if may_join and self._is_offered and looks_valid(call.body):
                put: _Put = Member(call, headers, self._loop.create_future())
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

    async def flush_before(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> None:
        """Flushes before another request, which a shutdown in that iteration must not drop."""
        # `send` finishes a put, and nobody needs a grant or the response to a long poll.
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
            await self._guard.finish(put.call, _reply_to(group, put))
        if not group.waiting:
            group.task.cancel()

    async def _send_group(self, group: _Group) -> None:
        outcomes: list[Reply | NothingStored] = []
        try:
            if len(group.members) > 1:
                outcomes += await self._send_combined(group)
            else:
                outcomes += [await _send_single(group, put) for put in group.members]
        except NothingStored as refusal:
            self._pause()
            outcomes += [refusal] * len(group.members)
        except Exception as error:  # each caller raises it
            self._pause()
            for put in group.waiting:
                put.outcome.set_exception(copy.copy(error).with_traceback(error.__traceback__))
            return
        for put, outcome in zip(group.members, outcomes, strict=True):
            if not put.outcome.done():
                put.outcome.set_result(outcome)

    async def _send_combined(self, group: _Group) -> list[Reply]:
        path, client = group.path, group.client
        items = b"},".join([put.call.body.rpartition(_OWN_ID)[0] for put in group.members])
        fields = b'"puts":[%b}],"request_id":"%b"' % (items, new_request_id().encode())

        def body_with_cancelled() -> bytes | None:
            cancelled = [position for position, put in enumerate(group.members) if put.outcome.done()]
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
            await asyncio.sleep(0)  # at a shutdown, the cancelled callers begin to wait again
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

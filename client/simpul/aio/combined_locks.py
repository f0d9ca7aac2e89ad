"""Combines the plain acquires that the tasks of an event loop begin in the same iteration.

Another task may stop or block the loop at any time. So a release is never combined, and never waits for these groups.
It should not have to connect either, so each combined acquire reserves the idle connection that it would have used.
It also holds the slot of that connection, so that a program needs no more sockets than with single acquires.

The combined request is only the first attempt of each call. A call that gets no reply from it is sent by itself, with
its own slot, request id and deadline. A cancelled caller also cleans up by itself, as it does after a single request.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from contextlib import suppress

import msgspec

from simpul.aio.combined_puts import CombinedPuts
from simpul.aio.combining import BYTES_MAX, HEADER, Client, Combiner, Group, Member
from simpul.aio.connections import Connections
from simpul.aio.lanes import HAS_SLOTS, Lanes
from simpul.aio.lock_order import LockOrder
from simpul.api_types import Granted, ReleaseRequest
from simpul.common.clock import steady_s
from simpul.error import SimpulError
from simpul.transport import retry_policy
from simpul.transport.call import RELEASE_TIMEOUT_S, Call, Reply
from simpul.transport.call import call as call_of
from simpul.transport.shared_attempt import AttemptFailed, SharedAttempt, delayed

CONTENDED_S = 1.0
"""For up to how many seconds a lock joins no group after a node has left its call undone."""
_UNDONE = b"null"

_Group = Group[SharedAttempt]


class _Replies(msgspec.Struct):
    granted: list[msgspec.Raw]


_decode = msgspec.json.Decoder(_Replies).decode


class CombinedLocks(Combiner[SharedAttempt]):
    def __init__(self, puts: CombinedPuts, connections: Connections, lanes: Lanes) -> None:
        super().__init__("simpul locks")
        self._puts = puts
        self._connections = connections
        self._lanes = lanes
        self._reserved: dict[str, Callable[[], None]] = {}
        """By the name of a lock in a group: what puts its connection back."""
        self._order = LockOrder()
        self._pending: dict[str, int] = {}
        """The number of pending calls for each name. A call for several locks counts for the first."""
        self._has_sent_in_iteration = False
        self._contended: set[str] = set()
        self._contended_until = 0.0

    async def send(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        name, pending, gates = call.locks[0], self._pending, self._order.gates
        earlier = pending.get(name, 0)
        pending[name] = earlier + 1
        try:
            if gates and not gates.keys().isdisjoint(call.locks):
                called_at = steady_s()
                await self._order.wait(call.locks, timeout_s / 2)  # the other half is for its own request
                call = delayed(call, steady_s() - called_at, timeout_s / 2)
                return await client._send(call, headers, timeout_s, None, called_at)
            if not earlier and len(pending) > 1 and self._may_join(call):
                if not self._is_offered:
                    return self._note_offer(await client._send(call, {**headers, **HEADER}, timeout_s))
                if self._expects_others() and self._reserve(client, call):
                    return await self._send_in_group(client, call, headers, timeout_s)
            return await client._send(call, headers, timeout_s)
        finally:
            if others := pending.pop(name) - 1:
                pending[name] = others

    async def finish_sending(self) -> None:
        """Waits briefly until each call that is in a group, or behind one, has its reply or its own request."""
        if self._order.gates:
            await self._order.wait(self._order.gates, RELEASE_TIMEOUT_S)

    def _may_join(self, call: Call) -> bool:
        if not call.may_combine or call.lane or call.is_in_step or len(call.body) > BYTES_MAX // 2:
            return False
        if self._contended and steady_s() >= self._contended_until:
            self._contended.clear()
        return call.locks[0] not in self._contended

    def _expects_others(self) -> bool:
        """Whether other calls are likely to join. A pending call is no sign of that, because it may wait for hours."""
        if self._order.gates or self._has_sent_in_iteration:
            return True
        self._has_sent_in_iteration = True
        self._loop.call_soon(self._end_iteration)
        return False

    def _end_iteration(self) -> None:
        self._has_sent_in_iteration = False

    def _reserve(self, client: Client, call: Call) -> bool:
        """Takes a slot and an idle connection. Returns False if the acquire must get them by being sent alone."""
        name, lane = call.locks[0], self._lanes.of(call)
        if lane.try_acquire(name) and (put_back := self._connections.reserve(client._nodes.choose())):
            self._reserved[name] = put_back
            return True
        lane.release(name)
        return False

    def _return_connection(self, call: Call) -> None:
        if (put_back := self._reserved.pop(call.locks[0], None)) and not self._loop.is_closed():
            put_back()

    async def _send_in_group(self, client: Client, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        group = self._group_for(client, call, min(timeout_s, retry_policy.RESPONSE_TIMEOUT_S))
        member: Member[SharedAttempt] = Member(call, headers, self._loop.create_future())
        group.add(member)
        name, lane, called_at = call.locks[0], self._lanes.of(call), steady_s()
        self._order.block(name)
        outcome = None
        try:
            outcome = await member.outcome
            if isinstance(outcome, Reply):
                return outcome
            exchange = outcome.continued_by(call, timeout_s)
            if exchange.pause_s:
                await asyncio.sleep(exchange.pause_s)
            lane.transfer(name, exchange)
        except asyncio.CancelledError:
            if all(other.outcome.cancelled() for other in group.members):
                group.task.cancel()  # this closes the connection, and the node withdraws the grants
            raise
        finally:
            self._order.unblock(name)
            self._return_connection(call)
            lane.release(name, was_served=isinstance(outcome, Reply))
        try:
            return await client._send(exchange.call, headers, timeout_s, exchange, called_at)
        finally:
            lane.release(exchange)  # a call whose wait is used up was sent in another lane

    async def _send_group(self, group: _Group) -> None:
        if not group.members:
            return
        bodies = b",".join([member.call.body for member in group.members])
        call = Call(group.path, b'{"calls":[%b]}' % bodies, lane=HAS_SLOTS)
        attempt = SharedAttempt(group.nodes, call, group.timeout_s, fail_fast=group.client._fail_fast)
        unclaimed: list[bytes] = []
        try:
            if self._puts.unsent_groups:
                await self._puts.flush()
            if len(group.members) > 1:  # a lone acquire is sent by its caller, an iteration later
                for member in group.members:
                    self._lanes.of(member.call).note_sent(member.call.locks[0])
                self._return_connection(group.members[0].call)  # for this request
                with group.span() as headers:
                    reply = await group.client._send(call, {**headers, **HEADER}, group.timeout_s, attempt)
                self._note_offer(reply)
                unclaimed = self._distribute(group, reply)
        except (AttemptFailed, SimpulError):
            self._pause()
        except (msgspec.DecodeError, ValueError):  # the response is not a node's
            self._pause()
            attempt.interrupted()
        except BaseException:
            attempt.interrupted()
            raise
        finally:
            if not self._loop.is_closed():
                for member in group.waiting:
                    member.outcome.set_result(attempt)
        if unclaimed:
            await asyncio.gather(*(_release(group, grant) for grant in unclaimed))

    def _distribute(self, group: _Group, reply: Reply) -> list[bytes]:
        """Gives the callers their replies. Returns the grants whose callers were cancelled."""
        bodies = [bytes(body) for body in _decode(reply.body).granted]
        unclaimed = []
        for member, body in zip(group.members, bodies, strict=True):
            if body == _UNDONE:
                if not self._contended:
                    self._contended_until = steady_s() + CONTENDED_S
                self._contended.add(member.call.locks[0])
            elif not member.outcome.done():
                member.outcome.set_result(Reply(body, reply.sent_at, reply.is_repeat))
            else:
                unclaimed.append(body)
        if bodies.count(_UNDONE) == len(bodies):  # as happens to all locks while their events are recorded
            self._pause(CONTENDED_S)
        return unclaimed


async def _release(group: _Group, body: bytes) -> None:
    """The caller's own clean-up misses this grant if it reached Redis first, while the lock was still held."""
    grant = msgspec.json.decode(body, type=Granted)
    call = call_of(ReleaseRequest(resource=grant.resource, owner=grant.owner, token=grant.token))
    with suppress(SimpulError):
        await group.client._send(call, {}, group.timeout_s)

"""Groups the calls that the tasks of an event loop begin in the same iteration, so that they can share a request.

`combined_puts` and `combined_locks` decide which calls join a group, and how it is sent. Concurrent calls first ask the
node whether it combines them. docs/internals.md has the protocol.
"""

from __future__ import annotations

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Mapping
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Generic, Protocol, TypeVar

import msgspec

from simpul.common.clock import steady_s
from simpul.error import NoAnswer
from simpul.transport import tracing
from simpul.transport.call import Call, Reply
from simpul.transport.nodes import Nodes
from simpul.transport.retry_policy import Exchange

CALLS_MAX = 16
"""Small, so that the client can prepare one request while the node handles another."""
BYTES_MAX = 7_500
"""For the calls of one request. Some firewalls refuse bodies above 8 kB, and nginx buffers them in files."""
PAUSE_S = 10.0
"""For how many seconds no calls of a kind are combined after a combined request has failed."""
HEADER = {"Simpul-Combine": "1"}
_OFFER = b'"combines":true'

Undone = TypeVar("Undone")
"""What a call gets in place of a reply if it must be sent by itself."""


class Client(Protocol):
    _nodes: Nodes
    _fail_fast: bool

    async def _send(
        self,
        call: Call,
        headers: Mapping[str, str],
        timeout_s: float,
        exchange: Exchange | None = None,
        called_at: float | None = None,
    ) -> Reply: ...


class Member(msgspec.Struct, Generic[Undone]):
    call: Call
    headers: Mapping[str, str]
    outcome: asyncio.Future[Reply | Undone]


class Group(Generic[Undone]):
    """The calls of one request. Its task ends when all their callers are cancelled."""

    task: asyncio.Task[None]

    def __init__(self, client: Client, path: str, timeout_s: float) -> None:
        self.client = client
        self.nodes = client._nodes
        self.path = path
        self.timeout_s = timeout_s
        self.members: list[Member[Undone]] = []
        self.room_bytes = BYTES_MAX

    def takes(self, client: Client, call: Call, timeout_s: float) -> bool:
        has_room = len(self.members) < CALLS_MAX and len(call.body) <= self.room_bytes
        is_alike = client._fail_fast == self.client._fail_fast and client._nodes is self.nodes
        return has_room and is_alike and timeout_s == self.timeout_s and not self.task.cancelling()

    def add(self, member: Member[Undone]) -> None:
        self.members.append(member)
        self.room_bytes -= len(member.call.body)

    @property
    def waiting(self) -> list[Member[Undone]]:
        return [member for member in self.members if not member.outcome.done()]

    def span(self) -> AbstractContextManager[dict[str, str]]:
        """The span of the request, if its calls have spans. Yields the headers that pass it to the node."""
        header = tracing.MESSAGE_HEADER
        contexts = [member.headers[header] for member in self.members if header in member.headers]
        return tracing.request("POST", self.path, contexts) if contexts else nullcontext({})


class Combiner(ABC, Generic[Undone]):
    def __init__(self, task_name: str) -> None:
        self.unsent_groups: list[Group[Undone]] = []
        """They are sent in the next iteration at the latest."""
        self._open_group: Group[Undone] | None = None
        """The last unsent group. Only it takes further calls."""
        self._task_name = task_name
        self._loop = asyncio.get_running_loop()
        self._is_offered = False
        self._paused_until = 0.0

    @abstractmethod
    async def _send_group(self, group: Group[Undone]) -> None:
        """Sends the request, and sets the outcome of each member that still waits."""

    async def flush(self) -> None:
        """Waits until `unsent_groups` are sent, so that requests leave in the order of their calls."""
        last = self.unsent_groups[-1]
        self._open_group = None  # a later call must not overtake the caller
        while last in self.unsent_groups:  # noqa: ASYNC110 - one iteration, unless its task must be started again
            await asyncio.sleep(0)

    def _note_offer(self, reply: Reply) -> Reply:
        self._is_offered = _OFFER in reply.body and steady_s() >= self._paused_until
        return reply

    def _pause(self, pause_s: float | None = None) -> None:
        self._is_offered = False
        self._paused_until = steady_s() + (PAUSE_S if pause_s is None else pause_s)

    def _group_for(self, client: Client, call: Call, timeout_s: float) -> Group[Undone]:
        """The open group if it takes the call, or else a new one."""
        group = self._open_group
        if group is None or not group.takes(client, call, timeout_s):
            group = self._open_group = Group(client, call.path, timeout_s)
            self.unsent_groups.append(group)
            self._start(group)
        return group

    def _start(self, group: Group[Undone]) -> None:
        # Not `create_task`, because an eager task factory would send the group before others can join.
        group.task = asyncio.Task(self._run(group), loop=self._loop, name=self._task_name)
        group.task.add_done_callback(partial(self._on_task_done, group))

    async def _run(self, group: Group[Undone]) -> None:
        self._close(group)
        group.members = group.waiting
        await self._send_group(group)

    def _close(self, group: Group[Undone]) -> None:
        self.unsent_groups.remove(group)
        if self._open_group is group:
            self._open_group = None

    def _on_task_done(self, group: Group[Undone], task: asyncio.Task[None]) -> None:
        """No caller waits forever, however the task has ended."""
        if group in self.unsent_groups:  # it was cancelled before it began
            if group.waiting:
                self._start(group)
                return
            self._close(group)
        for member in group.waiting:
            error = NoAnswer(f"The task that sent POST {group.path} has ended.", "It may have been executed.")
            error.__cause__ = None if task.cancelled() else task.exception()
            member.outcome.set_exception(error)

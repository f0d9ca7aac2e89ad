"""Sends this node's known holds to the leader, which restores them after a data loss."""

from collections.abc import Callable, Iterator
from itertools import islice
from math import ceil

import msgspec

from simpul_server.decisions.member import Member
from simpul_server.decisions.recovery.leases import KnownHold, Leases
from simpul_server.error_registry import NotCommitted, RaftMessageInvalid
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.runtime.clock import steady_s

PATH = "/raft/known-holds"
DEADLINE_S = 0.5
"""How many seconds the leader waits for each stage of connecting, and for each page. With less, a slow node counts
as missing. With more, a silent node keeps partitions closed for longer."""
PAGE_HOLDS = 2_000
PAGE_BYTES_MAX = 4 << 20


class Question(msgspec.Struct, array_like=True, frozen=True):
    """Asks for the holds that were granted before this generation. The first page has the number 0."""

    generation: int
    page: int


class Page(msgspec.Struct, array_like=True, frozen=True):
    """A page with fewer than PAGE_HOLDS holds is the last one."""

    holds: list[KnownHold]
    forgotten_left_ms: int
    """How long leases can still run that the node granted and no longer knows."""
    forgot_ago_ms: int
    """How long ago it last forgot one, if such leases run."""


_encode = msgspec.msgpack.Encoder().encode
_decode_request = msgspec.msgpack.Decoder(Question).decode
_decode_page = msgspec.msgpack.Decoder(Page).decode


class KnownHolds:
    def __init__(self, member: Member, leases: Leases, *, is_complete: Callable[[], bool]) -> None:
        """`is_complete`: whether this node knows what its earlier processes may have granted."""
        self._member = member
        self._leases = leases
        self._is_complete = is_complete
        self._reading: dict[NodeId, tuple[Question, Iterator[KnownHold]]] = {}
        """By the node that requests them: its next request, and the holds that were not sent yet."""

    async def of(self, node: NodeId, generation: int) -> list[tuple[float, Page]]:
        """All pages of a node, each with the time at which it arrived. Empty if the node does not respond."""
        if node in self._member.departed():
            return []  # another node may respond at its URL by now
        pages: list[tuple[float, Page]] = []
        connection = Connection(self._member.network, node, PAGE_BYTES_MAX, connect_s=DEADLINE_S)
        try:
            while not pages or len(pages[-1][1].holds) == PAGE_HOLDS:
                request = Question(generation, len(pages))
                if node == self._member.id:
                    page = await self._page(node, request)
                else:
                    response = await connection.post(PATH, _encode(request), DEADLINE_S)
                    if response.refusal:
                        return []
                    page = _decode_page(response.body)
                pages.append((steady_s(), page))
        except (Unreachable, NotCommitted, msgspec.DecodeError):
            return []
        finally:
            connection.close()
        return pages

    async def handle(self, requester: NodeId, body: bytes) -> bytes:
        """Handle the leader's request. Raises RaftMessageInvalid or NotCommitted."""
        try:
            request = _decode_request(body)
        except msgspec.DecodeError as error:
            raise RaftMessageInvalid(reason=f"not a valid request for holds: {error}") from None
        return _encode(await self._page(requester, request))

    async def _page(self, requester: NodeId, request: Question) -> Page:
        if self._member.machine.state.generation < request.generation:
            await self._member.decisions.confirm_read(DEADLINE_S)
        # From here on, this node grants nothing under an older generation.
        if self._member.machine.state.generation != request.generation or not self._is_complete():
            raise NotCommitted(reason="this node does not yet know all leases that it granted before that generation")
        expected, unread = self._reading.pop(requester, (None, iter(())))
        if request.page == 0:
            unread = self._leases.known()
        elif request != expected:
            raise NotCommitted(reason="pages must be requested in order")
        holds = list(islice(unread, PAGE_HOLDS))
        if len(holds) == PAGE_HOLDS:
            self._reading[requester] = Question(request.generation, request.page + 1), unread
        now = steady_s()
        left_ms = max(0, ceil((self._leases.forgotten_end_at - now) * 1000))
        return Page(holds, left_ms, int((now - self._leases.forgot_at) * 1000) if left_ms else 0)

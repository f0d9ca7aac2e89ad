"""A small keep-alive HTTP/1.1 client. It costs so little that dozens of them do not slow down the nodes under test."""

import asyncio
import re
from collections.abc import Callable, Coroutine
from typing import Any, NamedTuple, cast

import orjson


class Reply(NamedTuple):
    status: int
    body: dict[str, Any]


Leaves = Callable[[], Coroutine[Any, Any, None]]
"""A coroutine function that returns when the client should disconnect."""

CONNECT_S = 5.0
"""The connect timeout. It is generous because the machine may be busy. A dead node refuses at once."""
_HEAD = re.compile(rb"HTTP/1.1 (\d+) .*?\r\n(?i:content-length): (\d+)\r\n(?:[^\r]+\r\n)*\r\n", re.DOTALL)


class NotSent(Exception):
    """The connection failed, so the node has not seen the request."""


class Left(Exception):
    """The client disconnected before the node answered."""


class Connection:
    """A connection to one node. It connects on first use and reconnects after a failure."""

    def __init__(self, port: int, host: str = "127.0.0.1") -> None:
        self._port = port
        self._host = host
        self._protocol: _ReplyReader | None = None

    async def post(self, path: str, body: dict[str, Any], timeout_s: float, *, leaves: Leaves | None = None) -> Reply:
        """Send a POST. Raises NotSent, or OSError, EOFError or TimeoutError if the outcome is unknown.

        The client disconnects if `leaves` returns before the reply. It closes only its sending side, so it still
        receives a reply that the node had already sent. Raises Left if there is none.
        """
        return await self._ask("POST", path, orjson.dumps(body), timeout_s, leaves)

    async def get(self, path: str, timeout_s: float) -> Reply:
        """Send a GET. Raises the same errors as `post`."""
        return await self._ask("GET", path, b"", timeout_s)

    async def _ask(
        self, method: str, path: str, content: bytes, timeout_s: float, leaves: Leaves | None = None
    ) -> Reply:
        protocol = self._protocol
        if protocol is None or protocol.transport.is_closing():
            protocol = self._protocol = await self._connect()
        head = f"{method} {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(content)}\r\n\r\n"
        loop = asyncio.get_running_loop()
        answer = protocol.answer = loop.create_future()
        deadline = loop.call_later(timeout_s, protocol.fail, TimeoutError)
        is_reusable = False
        try:
            protocol.transport.write(head.encode() + content)
            reply = await (answer if leaves is None else _answer_or_leave(answer, protocol.transport, leaves))
            is_reusable = leaves is None
            return reply
        finally:
            deadline.cancel()
            if not is_reusable:
                self.close()

    def close(self) -> None:
        if self._protocol is not None:
            self._protocol.transport.abort()
            self._protocol = None

    async def _connect(self) -> "_ReplyReader":
        try:
            async with asyncio.timeout(CONNECT_S):
                return (await asyncio.get_running_loop().create_connection(_ReplyReader, self._host, self._port))[1]
        except (OSError, TimeoutError) as error:
            raise NotSent(str(error)) from error


class _ReplyReader(asyncio.Protocol):
    """Puts the next reply into the future `answer`."""

    def __init__(self) -> None:
        self.transport: asyncio.Transport
        self.answer: asyncio.Future[Reply] | None = None
        self._received = bytearray()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        received = self._received
        received += data
        head = _HEAD.match(received)
        if head and len(received) >= head.end() + int(head[2]):
            reply = Reply(int(head[1]), orjson.loads(received[head.end() :]))
            if b"\r\nconnection: close\r\n" in head[0]:
                self.transport.close()
            received.clear()
            if self.answer is not None and not self.answer.done():
                self.answer.set_result(reply)

    def connection_lost(self, exc: Exception | None) -> None:
        self.fail(exc or EOFError)

    def fail(self, error: Exception | type[Exception]) -> None:
        if self.answer is not None and not self.answer.done():
            self.answer.set_exception(error)


async def _answer_or_leave(answer: asyncio.Future[Reply], transport: asyncio.Transport, leaves: Leaves) -> Reply:
    leaving = asyncio.ensure_future(leaves())
    try:
        either: list[asyncio.Future[Any]] = [answer, leaving]
        await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
        if not answer.done():
            transport.write_eof()
            await asyncio.wait([answer])
            if isinstance(answer.exception(), EOFError | ConnectionError):
                raise Left
        return await answer
    finally:
        answer.cancel()
        leaving.cancel()

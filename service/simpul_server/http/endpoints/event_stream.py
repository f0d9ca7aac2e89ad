"""Streams of server-sent events (WHATWG HTML, "Server-sent events")."""

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, aclosing

from starlette.types import Scope, Send

from simpul_server.api.invoke import invoke
from simpul_server.api.read import EventStream
from simpul_server.error_registry import KeyExpired, KeyUnknown
from simpul_server.errors import SimpulError
from simpul_server.http.endpoints.endpoint import send_response
from simpul_server.http.endpoints.http_caller import CONNECTION, AsgiCaller
from simpul_server.http.endpoints.read_endpoint import ReadEndpoint
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import problem

log = logging.getLogger("simpul.http")

SEND_S_MAX = 30.0
"""How many seconds a client may accept no data before it is disconnected."""
CONTENT_TYPE = "text/event-stream"
_HEADERS = [(b"content-type", CONTENT_TYPE.encode()), (b"cache-control", b"no-store"), (b"x-accel-buffering", b"no")]
_OPENING = b"retry: 1000\n\n"
_HEARTBEAT = b": still here\n\n"
"""A comment that shows proxies and clients that a quiet stream is still open."""


class StreamEndpoint(ReadEndpoint):
    """A read that responds with a stream of events."""

    is_streamed = True

    async def _respond(self, scope: Scope, exchange: Exchange, caller: AsgiCaller, send: Send, /) -> None:
        try:
            stream: EventStream = await invoke(self.operation, exchange, caller)
        except SimpulError as refusal:
            await send_response(send, *problem(refusal))
            return
        if scope["method"] == "HEAD":
            await send_response(send, 200, _HEADERS, b"")
            return
        async with AsyncExitStack() as stream_open:
            try:
                stream_open.enter_context(caller.parked())
                last_id = dict(scope["headers"]).get(b"last-event-id", b"").decode("latin-1")
                events = await stream_open.enter_async_context(aclosing(stream.events(last_id)))
                first_events = await anext(events)
            except Exception as error:
                await send_response(send, *problem(self.operation.record_error(error, caller)))
                return
            await send({"type": "http.response.start", "status": 200, "headers": _HEADERS})
            try:
                await caller.while_connected(_send_all(_OPENING + first_events, _while_admitted(events, caller), send))
            except (KeyExpired, KeyUnknown):
                await _send(send, b"", is_last=True)
            except TimeoutError:
                log.info("disconnecting a client that read no events for %g s", SEND_S_MAX)
                if connection := scope.get("extensions", {}).get(CONNECTION):
                    connection.transport.abort()  # a client that reads nothing cannot be sent a message


async def _while_admitted(events: AsyncIterator[bytes], caller: AsgiCaller) -> AsyncIterator[bytes]:
    """Yields events until the key of the client is no longer valid."""
    async for chunk in events:
        if not caller.is_still_admitted():
            return
        yield chunk


async def _send_all(first_events: bytes, events: AsyncIterator[bytes], send: Send) -> None:
    """Sends all events. Raises TimeoutError if the client accepts no data."""
    await _send(send, first_events)
    async for chunk in events:
        await _send(send, chunk or _HEARTBEAT)
    await _send(send, b"", is_last=True)


async def _send(send: Send, data: bytes, *, is_last: bool = False) -> None:
    async with asyncio.timeout(SEND_S_MAX):
        await send({"type": "http.response.body", "body": data, "more_body": not is_last})

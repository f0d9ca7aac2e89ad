"""Middleware for SIMPUL_MIDDLEWARE in tests. The header `X-Test` chooses what it does to a request."""

import asyncio
from contextvars import ContextVar
from queue import Queue

from starlette.datastructures import MutableHeaders
from starlette.middleware import Middleware
from starlette.middleware.base import BaseHTTPMiddleware, RequestResponseEndpoint
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

SETTING = f"{__name__}:MIDDLEWARE"
seen: list[tuple[str, int]] = []
"""The path and the status of each request."""
gates: Queue[asyncio.Event] = Queue()
timeouts: Queue[asyncio.Timeout] = Queue()
_is_in_request = ContextVar("is_in_request", default=False)


async def _wait_at_gate() -> None:
    gates.put(gate := asyncio.Event())
    await gate.wait()


async def _control(request: Request, call_next: RequestResponseEndpoint) -> Response:
    assert not _is_in_request.get(), "a request inherited the context of another"
    _is_in_request.set(True)
    action = request.headers.get("x-test")
    if action == "hold-request":
        await _wait_at_gate()
    await request.body()
    try:
        async with asyncio.timeout(None) as timeout:
            if action == "time-out":
                timeouts.put(timeout)
            response = await call_next(request)
    except TimeoutError:
        return Response(status_code=504)
    seen.append((request.scope["path"], response.status_code))
    if action == "hold-response":
        await _wait_at_gate()
    if action == "raise":
        raise RuntimeError("a bug in the middleware")
    response.headers.append("x-route", getattr(request.scope.get("route"), "path", "none"))
    return response


def _plain_asgi(app: ASGIApp) -> ASGIApp:
    async def call(scope: Scope, receive: Receive, send: Send) -> None:
        action = dict(scope.get("headers", ())).get(b"x-test")
        if action and action.startswith(b"Bearer "):
            MutableHeaders(scope=scope)["authorization"] = action.decode()

        async def send_with_gate(message: Message) -> None:
            if action == b"hold-end" and message.get("body") == b"":
                await _wait_at_gate()
            await send(message)

        try:
            async with asyncio.timeout(None) as timeout:
                if action == b"cancel":
                    timeouts.put(timeout)
                await app(scope, receive, send_with_gate)
        except TimeoutError:
            await Response(status_code=504)(scope, receive, send)

    return call


MIDDLEWARE = [Middleware(_plain_asgi), Middleware(BaseHTTPMiddleware, dispatch=_control)]

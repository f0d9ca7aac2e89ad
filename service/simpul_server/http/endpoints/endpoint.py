"""The base class for the endpoints of operations (POST) and reads (GET)."""

import asyncio
from typing import Any

from starlette.types import Receive, Scope, Send

from simpul_server.access.keyring import Keyring
from simpul_server.api.bound_operation import BoundOperation
from simpul_server.api.invoke import PROBES
from simpul_server.api.memory_classes import REFUSED_FROM
from simpul_server.api.operation import Operation, Services
from simpul_server.api.read import Read
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.http.codec.body import read_body
from simpul_server.http.endpoints.http_caller import AsgiCaller
from simpul_server.http.exchange import Exchange, Head, RequestHandler
from simpul_server.http.problem import Headers, HttpResponse, headers_of
from simpul_server.settings.config import Config

CLIENT_CLOSED_REQUEST = 499
"""The status that middleware sees if the client has disconnected, as in the log of nginx."""


class Endpoint:
    """Decodes requests for `invoke`, and encodes its replies."""

    def __init__(self, declared: Operation | Read, services: Services) -> None:
        self.operation = operation = BoundOperation(declared, services)
        self.name, path = declared.name, declared.path
        self.paths = (path, f"{path}/") if operation.is_for_clients or path in PROBES else (path,)
        """The endpoint's paths. Those for operators allow no trailing slash, which could bypass a proxy's rules."""
        self._keyring: Keyring = services[Keyring]
        self._body_bytes_max: int = services[Config].body_bytes_max
        self._tasks: set[asyncio.Task[None]] = set()
        self.with_query: RequestHandler = self
        """Handles the requests that have a query."""
        self.with_combining: RequestHandler = self

    async def handle(self, exchange: Exchange, caller: RemoteCaller, /) -> HttpResponse:
        """Serve a request, and return its response or error response. Raises CallerGone if the client disconnects."""
        raise NotImplementedError

    async def decode(self, exchange: Exchange, /) -> Any:
        """Decode the request into its struct. Raises a SimpulError that names the invalid field."""
        raise NotImplementedError

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """The endpoint as an ASGI application. `simpul_server.http.protocol.fast_path` calls `handle` directly.

        It runs in a task of its own. Middleware with a timeout would otherwise cancel it during a call to Redis, and
        nothing could roll back what that call grants.
        """
        caller = AsgiCaller(self._keyring, scope, send)
        task = asyncio.create_task(self._serve(scope, caller, receive), name="request")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        try:
            await asyncio.shield(task)
        except asyncio.CancelledError:
            if caller.exchange is None or caller.is_response_started:
                task.cancel()
            else:
                caller.cancel()
            raise

    async def _serve(self, scope: Scope, caller: AsgiCaller, receive: Receive) -> None:
        # On the fast path, this comes from `operation.context`. Here the task has inherited the middleware's context.
        REFUSED_FROM.set(self.operation.memory.refused_from)
        target, headers = b"%b?%b" % (scope["path"].encode(), scope["query_string"]), scope["headers"]
        head = Head.of(self.with_query if scope["query_string"] else self, target, headers, dict(headers))
        try:
            caller.exchange = Exchange(head, await read_body(receive, self._body_bytes_max))
            await self._respond(scope, caller.exchange, caller, caller.send)
        except CallerGone:
            if not caller.is_response_started:  # BaseHTTPMiddleware raises an error if it gets no response
                await send_response(caller.send, CLIENT_CLOSED_REQUEST, None, b"")

    async def _respond(self, _: Scope, exchange: Exchange, caller: AsgiCaller, send: Send, /) -> None:
        response = await (exchange.head.endpoint or self).handle(exchange, caller)
        caller.roll_back_unless_sent()
        await send_response(send, *response)


async def send_response(send: Send, status: int, headers: Headers | None, reply: bytes) -> None:
    """Send a response through ASGI. Without headers, it gets those of a plain 200."""
    headers = headers_of(reply) if headers is None else headers
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": reply})

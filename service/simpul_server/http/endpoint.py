"""What the endpoints of operations and reads share."""

from typing import Any

from starlette.types import Receive, Scope, Send

from simpul_server.access.keyring import Keyring
from simpul_server.api.invoke import PROBES, BoundOperation
from simpul_server.api.operation import Operation, Services
from simpul_server.api.read import Read
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.http.body import read_body
from simpul_server.http.exchange import Exchange, Head
from simpul_server.http.http_caller import AsgiCaller
from simpul_server.http.problem import Headers, HttpResponse, headers_of
from simpul_server.settings.config import Config


class Endpoint:
    """Decodes requests for `invoke`, and encodes its replies."""

    def __init__(self, declared: Operation | Read, services: Services) -> None:
        self.operation = operation = BoundOperation(declared, services)
        path = declared.path
        self.paths = (path, f"{path}/") if operation.is_for_clients or path in PROBES else (path,)
        """The paths of the endpoint. One for operators has a single path, so that a proxy can forbid it."""
        self._keyring: Keyring = services[Keyring]
        self._body_bytes_max: int = services[Config].body_bytes_max

    async def handle(self, exchange: Exchange, caller: RemoteCaller, /) -> HttpResponse:
        """Raises CallerGone."""
        raise NotImplementedError

    async def decode(self, exchange: Exchange, /) -> Any:
        """The request struct. Raises a refusal that names the invalid field."""
        raise NotImplementedError

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """The endpoint as an ASGI application. `simpul_server.http.protocol` calls `handle` directly."""
        target, headers = b"%b?%b" % (scope["raw_path"], scope["query_string"]), scope["headers"]
        caller = AsgiCaller(self._keyring, scope, receive)
        try:
            body = await read_body(receive, self._body_bytes_max)
            await self._respond(scope, Exchange(Head.of(self, target, headers, dict(headers)), body), caller, send)
        except CallerGone:
            return

    async def _respond(self, _: Scope, exchange: Exchange, caller: AsgiCaller, send: Send, /) -> None:
        response = await self.handle(exchange, caller)
        if caller.rollback is not None and await caller.has_disconnected():
            caller.rollback()
        else:
            await send_response(send, *response)


async def send_response(send: Send, status: int, headers: Headers | None, reply: bytes) -> None:
    """Send a response through ASGI. Without headers, it gets those of a plain 200."""
    headers = headers_of(reply) if headers is None else headers
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": reply})

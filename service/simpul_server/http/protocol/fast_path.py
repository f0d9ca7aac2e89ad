"""The fast path for operations and reads: it takes a parsed request and writes the response at once.

A response through ASGI takes two writes. uvloop passes each one to the kernel separately, and the second system call
costs a third of a request's CPU time. ASGI's scope, events and header checks cost as much as the Lua call. So this
module handles POST requests to operations and GET requests to reads itself. The application handles all other requests,
and every request of a node with SIMPUL_MIDDLEWARE. Its routes lead to the same endpoints: the two ways differ only in
cost. tests/server/http/protocol/test_fuzz.py checks this.
"""

import asyncio
from collections.abc import Callable
from contextvars import Context, copy_context
from functools import partial
from typing import Any, cast

from starlette.types import ASGIApp
from uvicorn.protocols.http.httptools_impl import STATUS_LINE
from uvicorn.protocols.utils import get_local_addr

from simpul_server.access.keyring import Keyring
from simpul_server.api.bound_operation import BoundOperation
from simpul_server.api.remote_caller import CallerGone
from simpul_server.api.traffic import Traffic
from simpul_server.error_registry import BodyTooLarge
from simpul_server.http.app import Application
from simpul_server.http.asgi_cycle import AsgiCycle
from simpul_server.http.codec.body import LONG_BYTES
from simpul_server.http.endpoints.http_caller import CONNECTION, ConnectedCaller, refusal_of_key
from simpul_server.http.exchange import Exchange, RequestHandler
from simpul_server.http.problem import CLOSE, Headers, closing, headers_of
from simpul_server.http.protocol.connection import Connection
from simpul_server.http.protocol.heads import Heads
from simpul_server.http.routes import Routes
from simpul_server.runtime.hang_up import watch_hang_up
from simpul_server.settings.config import Config

_PLAIN_200 = STATUS_LINE[200] + b"%bcontent-type: application/json\r\ncontent-length: %d\r\n\r\n%b"
METRICS = "/metrics"
"""The read that serves every request on the metrics port, whichever path was requested."""


class OperationsProtocol(Connection):
    keyring: Keyring
    """`protocol_for` sets this and the next three attributes on its subclass."""
    metrics: ASGIApp
    heads_for_metrics: Heads
    context: Context
    """The base context variables. Each ASGI request gets a copy, so it inherits nothing from the previous request."""

    is_cut_short = False
    """Whether the connection was lost before the last response had left this node completely."""
    _hang_up: Callable[[], object] | None = None
    """A function that checks whether the client has closed its side of the socket. It is created on first use."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        address = get_local_addr(transport)
        if address is not None and address[1] == self.limits.metrics_port:
            # On the metrics port, clients may only read the metrics.
            self.heads, self.app = self.heads_for_metrics, cast("Any", self.metrics)
        super().connection_made(transport)

    def on_head(self, exchange: Exchange) -> None:
        head = exchange.head
        if (head.authorization is not None or self.keyring.must_check) and not self.heads.has_middleware:
            exchange.refusal = refusal_of_key(self.keyring, head.authorization)
        if not head.expects_continue:
            return
        if exchange.refusal and head.endpoint and (operation := head.endpoint.operation).needs_key:
            # The refusal is deferred, because the body may already be among the bytes that are being parsed.
            self.loop.call_soon(operation.guards.refusals.call, partial(self._refuse_without_body, exchange, operation))
        elif (head.declared_bytes or 0) > self.limits.body_bytes_max:
            raise BodyTooLarge(limit_bytes=self.limits.body_bytes_max)
        else:
            self.transport.write(b"HTTP/1.1 100 Continue\r\n\r\n")

    def _refuse_without_body(self, exchange: Exchange, operation: BoundOperation) -> None:
        """Refuse the API key of a client that waits for `100 Continue`, unless its body has arrived meanwhile."""
        if exchange is self._parser.arriving and exchange.refusal and not self.is_abandoned:
            caller = ConnectedCaller(self.keyring, exchange.head.authorization, self)
            self._refuse(operation.record_error(exchange.refusal, caller), None)

    def on_request(self, exchange: Exchange) -> None:
        self._is_busy = True
        endpoint = exchange.head.endpoint
        if endpoint is None:
            self._pass_to_application(exchange)
            return
        self.cycle = exchange
        # The Task is constructed directly, because `create_task` would spend time on generating a default name.
        task = exchange.task = asyncio.Task(
            self._serve(exchange, endpoint), loop=self.loop, name="request", context=endpoint.operation.context.copy()
        )
        self.tasks.add(task)

    async def _serve(self, exchange: Exchange, endpoint: RequestHandler) -> None:
        caller = ConnectedCaller(self.keyring, exchange.head.authorization, self)
        caller.refusal = exchange.refusal
        try:
            status, headers, body = await endpoint.handle(exchange, caller)
            exchange.response_complete = True
            rollback = caller.rollback
            is_gone = exchange.disconnected or self.transport.is_closing() or (rollback and self.has_hung_up())
            if not is_gone:
                self._write(exchange, status, headers, body)
                if not self.flow.write_paused:
                    return
                await self.flow.drain()
                is_gone = self.is_cut_short
            if is_gone and rollback:
                rollback()
        except CallerGone:
            return
        except Exception:
            self.abort()  # after an internal error, the client must not wait forever
            raise
        finally:
            self.tasks.discard(exchange.task)

    def _pass_to_application(self, exchange: Exchange) -> None:
        """Passes the request to the application, like uvicorn does, except that the whole body is already here."""
        scope = {
            **(exchange.head.scope or {}),
            "type": "http",
            "asgi": {"version": self.asgi_version, "spec_version": "2.3"},
            "scheme": self.scheme,
            "server": self.server,
            "client": self.client,
            "root_path": self.root_path,
            "state": self.app_state.copy(),
            "extensions": {CONNECTION: self},
        }
        self.cycle = AsgiCycle(
            self,
            exchange,
            scope=scope,
            transport=self.transport,
            flow=self.flow,
            logger=self.logger,
            access_logger=self.access_logger,
            access_log=self.access_log,
            default_headers=self.server_state.default_headers,
            on_response=self.on_response_complete,
        )
        self.context.copy().run(self._start_asgi_task, self.cycle, self.app)

    def _write(self, exchange: Exchange, status: int, headers: Headers | None, body: bytes) -> None:
        if headers is None and exchange.keep_alive:
            if len(body) > LONG_BYTES:  # copying a long body takes longer than a second write
                self.transport.write(_PLAIN_200 % (self.default_lines(), len(body), b""))
                self.transport.write(body)
            else:
                self.transport.write(_PLAIN_200 % (self.default_lines(), len(body), body))
        else:
            headers = headers_of(body) if headers is None else headers
            is_last = not exchange.keep_alive or CLOSE in headers
            self.write_response(status, closing(headers) if is_last else headers, body)
            if is_last:
                self.close()
        self.on_response_complete()

    def connection_lost(self, exc: Exception | None) -> None:
        self.is_cut_short = self.flow.write_paused
        super().connection_lost(exc)

    def has_hung_up(self) -> bool:
        """Whether the client has closed its side, even if the event loop has not reported this yet."""
        if self._hang_up is None:
            self._hang_up = watch_hang_up(self.transport.get_extra_info("socket").fileno())
        return bool(self._hang_up())


def protocol_for(application: Application) -> type[OperationsProtocol]:
    """The protocol class for one application's operations, for uvicorn's `http` setting."""
    config = application.services[Config]
    shared = {
        "limits": config,
        "clients": application.clients,
        "limits_met": application.services[Traffic].limits_met,
        "heads": Heads(application.endpoints, application.hosts, config, has_middleware=bool(config.middleware)),
        "heads_for_metrics": Heads(Routes(), application.hosts, config),
        "context": copy_context(),
        "keyring": application.services[Keyring],
        "metrics": application.endpoints.find_read(METRICS),
    }
    return type("ApplicationProtocol", (OperationsProtocol,), shared)

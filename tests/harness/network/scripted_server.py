"""An HTTP server whose responses a test writes byte for byte, and an event loop that works as that of Windows does."""

import asyncio
import json
import selectors
import socket
import ssl
import threading
from asyncio.proactor_events import BaseProactorEventLoop
from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from http.client import HTTPMessage, parse_headers
from socketserver import StreamRequestHandler, ThreadingTCPServer
from typing import Any, NamedTuple

import pytest

from tests.harness.support import DEADLINE_S

STORED = b'{"ok":true,"version":7}'
SILENCE = b""
"""What a script returns to send no response."""


@pytest.fixture
def no_timeouts(monkeypatch: pytest.MonkeyPatch) -> None:
    """A slow machine causes no further request, connection or lookup. Clients also need a long `timeout`."""
    for setting, seconds in {
        "transport.retry_policy.RESPONSE_TIMEOUT_S": DEADLINE_S,
        "transport.retry_policy._CONNECT_S": DEADLINE_S,
        "transport.nodes.FIRST_REFRESH_S": 100_000,
        "aio.connections.IDLE_S": 3600,
        "blocking.connections.IDLE_S": 3600,
        "aio.wire._ADDRESSES_KEPT_S": 3600,
        "aio.shared_reads.SHARED_S": DEADLINE_S,
    }.items():
        monkeypatch.setattr(f"simpul.{setting}", seconds)


def response(body: bytes = STORED, *lines: str, status: str = "200 OK") -> bytes:
    return "\r\n".join((f"HTTP/1.1 {status}", *lines, f"Content-Length: {len(body)}", "", "")).encode() + body


def json_response(fields: object, *lines: str, status: int = 200) -> bytes:
    return response(json.dumps(fields).encode(), *lines, status=f"{status} {HTTPStatus(status).phrase}")


class Request(NamedTuple):
    method: str
    path: str
    headers: HTTPMessage
    body: bytes
    connection: socket.socket

    @property
    def fields(self) -> dict[str, Any]:
        return json.loads(self.body)

    def close_after(self, data: bytes) -> bytes:
        self.connection.sendall(data)
        socket.socket.shutdown(self.connection, socket.SHUT_WR)
        return b""


Script = Callable[[Request], bytes]
"""Returns what is sent in response. It runs in the connection's thread."""


class ScriptedServer(ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 512

    def __init__(
        self, script: Script, host: str = "127.0.0.1", port: int = 0, tls: ssl.SSLContext | None = None
    ) -> None:
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        super().__init__((host, port), _Handler)
        self.script, self.tls, self.port = script, tls, self.server_address[1]
        self.url = f"{'https' if tls else 'http'}://{f'[{host}]' if ':' in host else host}:{self.port}"
        self.requests: list[Request] = []
        self.was_asked_for_nodes = False
        self.opened: list[socket.socket] = []
        self.closed: list[socket.socket] = []

    def __enter__(self) -> "ScriptedServer":
        threading.Thread(target=self.serve_forever, args=(0.005,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def process_request_thread(self, request: Any, client_address: Any) -> None:
        self.opened.append(request)
        # Clients may leave at any moment.
        with suppress(OSError), self.tls.wrap_socket(request, server_side=True) if self.tls else request as connection:
            self.finish_request(connection, client_address)
        self.closed.append(request)


class _Handler(StreamRequestHandler):
    disable_nagle_algorithm = True
    server: ScriptedServer

    def handle(self) -> None:
        while line := self.rfile.readline():
            method, path, _ = line.decode().split()
            headers = parse_headers(self.rfile)
            body = self.rfile.read(int(headers["Content-Length"] or 0))
            if path.endswith("/nodes"):  # clients ask for it at a time that depends on the machine
                self.server.was_asked_for_nodes = True
                self.wfile.write(response(b"{}"))
                continue
            self.server.requests.append(request := Request(method, path, headers, body, self.connection))
            if data := self.server.script(request):
                self.wfile.write(data)


class ProactorLoop(BaseProactorEventLoop):
    """The default event loop of Windows, on a stand-in for its completion port. It has no `add_reader`."""

    def __init__(self) -> None:
        super().__init__(_Proactor())
        self.call_soon(self._loop_self_reading)


class _Proactor:
    def __init__(self) -> None:
        self._pending: list[tuple[socket.socket, int, Callable[[], Any], asyncio.Future[Any]]] = []

    def set_loop(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop

    def recv(self, sock: socket.socket, size: int) -> asyncio.Future[bytes]:
        return self._when(sock, selectors.EVENT_READ, lambda: sock.recv(size))

    def recv_into(self, sock: socket.socket, buffer: bytearray) -> asyncio.Future[int]:
        return self._when(sock, selectors.EVENT_READ, lambda: sock.recv_into(buffer))

    def send(self, sock: socket.socket, data: bytes) -> asyncio.Future[int]:
        return self._when(sock, selectors.EVENT_WRITE, lambda: _blocking(sock, sock.sendall, data) or len(data))

    def connect(self, sock: socket.socket, address: Any) -> asyncio.Future[None]:
        return self._when(sock, selectors.EVENT_WRITE, lambda: _blocking(sock, sock.connect, address))

    def _when(self, sock: socket.socket, event: int, operation: Callable[[], Any]) -> asyncio.Future[Any]:
        self._pending.append((sock, event, operation, future := self._loop.create_future()))
        return future

    def select(self, timeout: float | None) -> list[Any]:
        self._pending = [entry for entry in self._pending if not entry[3].done() and entry[0].fileno() >= 0]
        writes = [entry for entry in self._pending if entry[1] == selectors.EVENT_WRITE]
        with selectors.DefaultSelector() as selector:
            for entry in self._pending:
                if entry[1] == selectors.EVENT_READ:
                    selector.register(entry[0], entry[1], entry)
            reads = [key.data for key, _ in selector.select(0 if writes else timeout)]
        for _, _, operation, future in writes + reads:
            try:
                future.set_result(operation())
            except OSError as error:
                future.set_exception(error)
        return []

    def close(self) -> None: ...


def _blocking(sock: socket.socket, operation: Callable[[Any], None], argument: Any) -> None:
    sock.setblocking(True)
    try:
        operation(argument)
    finally:
        sock.setblocking(False)

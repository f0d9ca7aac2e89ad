"""A raw HTTP client that controls which bytes are sent when."""

import gzip
import json
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any, BinaryIO, NamedTuple

from tests.harness.support import DEADLINE_S

HOST = b"Host: 127.0.0.1\r\n"


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]
    document: Any


class Wire:
    def __init__(self, raw: socket.socket) -> None:
        self.raw = raw
        self._file: BinaryIO = raw.makefile("rb")

    def send(self, data: bytes) -> None:
        self.raw.sendall(data)

    def send_all(self, data: bytes) -> bool:
        """False when the node did not take all of it."""
        try:
            self.raw.sendall(data)
        except OSError:
            return False
        return True

    def answer(self, *, has_body: bool = True) -> Reply:
        """Raises EOFError when the node has closed the connection instead."""
        first = self.line()
        status = int(first.split()[1])
        headers: dict[str, str] = {}
        while line := self.line().strip():
            name, _, value = line.decode().partition(": ")
            assert name not in headers
            headers[name] = value
        body = self._file.read(int(headers.get("content-length", 0))) if has_body else b""
        if headers.get("content-encoding") == "gzip":
            body = gzip.decompress(body)
        return Reply(status, headers, json.loads(body) if "json" in headers.get("content-type", "") and body else body)

    def line(self) -> bytes:
        try:
            line = self._file.readline()
        except ConnectionResetError:
            line = b""
        if not line:
            raise EOFError
        return line

    def is_closed(self) -> bool:
        """Waits for the connection to end."""
        try:
            return self._file.read(1) == b""
        except ConnectionResetError:
            return True

    def leave(self) -> None:
        """Half-close the connection."""
        with suppress(OSError):
            self.raw.shutdown(socket.SHUT_WR)

    def rest(self) -> bytes:
        """All that comes until the connection ends."""
        try:
            return self._file.read()
        except ConnectionResetError:
            return b""

    def close(self) -> None:
        self._file.close()
        self.raw.close()


@contextmanager
def connected(port: int, timeout_s: float = DEADLINE_S, tls: ssl.SSLContext | None = None) -> Iterator[Wire]:
    raw = socket.create_connection(("127.0.0.1", port), timeout=timeout_s)
    raw.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    wire = Wire(tls.wrap_socket(raw, server_hostname="127.0.0.1") if tls else raw)
    try:
        yield wire
    finally:
        wire.close()


def post(path: str, document: Any, *headers: bytes) -> bytes:
    """A request as programs send it; `document` may be bytes."""
    body = document if isinstance(document, bytes) else json.dumps(document).encode()
    more = b"".join(b"%b\r\n" % line for line in headers)
    return b"POST %b HTTP/1.1\r\n%b%bContent-Length: %d\r\n\r\n%b" % (path.encode(), HOST, more, len(body), body)


def get(path: str, *headers: bytes) -> bytes:
    more = b"".join(b"%b\r\n" % line for line in headers)
    return b"GET %b HTTP/1.1\r\n%b%b\r\n" % (path.encode(), HOST, more)

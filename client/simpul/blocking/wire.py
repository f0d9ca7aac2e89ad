"""One connection to a node: it writes HTTP requests and reads their responses.

http.client writes head and body separately, and parses headers with the email parser. That dominates the cost of a
call. So a node's usual response is parsed here, and only the others are left to http.client.
"""

from __future__ import annotations

import re
import select
import socket
import ssl
import sys
from collections.abc import Callable, Mapping
from functools import partial
from http.client import HTTPConnection, HTTPResponse, HTTPSConnection, IncompleteRead, InvalidURL
from io import BufferedReader, BytesIO, RawIOBase
from typing import Any, cast
from urllib.parse import urlsplit

import msgspec

from simpul.transport.call import Call

_OTHER_HEADERS = rb"(?:(?:connection: keep-alive|(?!connection|transfer-encoding|content-length)[\w-]+: [^\r\n]*)\r\n)*"
_USUAL_HEAD = re.compile(
    rb"HTTP/1\.1 200 OK\r\n%bcontent-length: (\d{1,9})\r\n%b\r\n" % (_OTHER_HEADERS, _OTHER_HEADERS), re.IGNORECASE
)
_NOT_IN_PATH = re.compile(r"[^!-~]")
_READ_BYTES = 96 << 10


class Response(msgspec.Struct, frozen=True):
    status: int
    retry_after: str | None
    content: bytes
    will_close: bool


class Connection:
    def __init__(self, url: str, headers: Mapping[str, str], tls: ssl.SSLContext | None, timeout_s: float) -> None:
        """Connects. `headers` are sent with every request. Raises OSError or HTTPException."""
        node = urlsplit(url)
        host = node.netloc if node.netloc.isascii() else node.netloc.encode("idna").decode()
        self._base_path = node.path
        self._common = _lines({"Host": host, "Accept-Encoding": "identity", **headers})
        self._post_heads: dict[str, bytes] = {}
        """The heads of operations by their paths, without the lines that differ between requests."""
        kind = partial(HTTPSConnection, context=tls) if node.scheme == "https" else HTTPConnection
        opener = kind(node.hostname or "", node.port, timeout=timeout_s)
        try:
            opener.connect()
        except BaseException:
            opener.close()
            raise
        self.sock: socket.socket = opener.sock
        self._timeout_s = timeout_s
        self.has_ended = _readability_check(self.sock)
        """Returns whether the node has closed this idle connection: otherwise there is nothing to read from it."""

    def write(self, call: Call, headers: Mapping[str, str], timeout_s: float) -> None:
        """`timeout_s` applies to the response, too. Raises OSError or HTTPException."""
        if timeout_s != self._timeout_s:  # setting it is a system call
            self.sock.settimeout(timeout_s)
            self._timeout_s = timeout_s
        body, lines = call.body, _lines(headers) if headers else b""
        if body:
            head = self._post_heads.get(call.path) or self._post_heads.setdefault(call.path, self._head_of(call))
            self.sock.sendall(b"%bContent-Length: %d\r\n%b\r\n%b" % (head, len(body), lines, body))
        else:
            self.sock.sendall(b"%b%b\r\n" % (self._head_of(call), lines))

    def _head_of(self, call: Call) -> bytes:
        path = self._base_path + call.path
        if _NOT_IN_PATH.search(path):
            raise InvalidURL(f"the path {path!r} has a character that must be written with %")
        return f"{call.method} {path} HTTP/1.1\r\n".encode() + self._common

    def close(self) -> None:
        self.sock.close()


def _lines(headers: Mapping[str, str]) -> bytes:
    return "".join(f"{name}: {value}\r\n" for name, value in headers.items()).encode("latin-1")


def _readability_check(connection: socket.socket) -> Callable[[], object]:
    if sys.platform != "win32" and hasattr(select, "poll"):
        # Outside Windows, `select` refuses descriptors from 1024 on.
        poll = select.poll()
        poll.register(connection, select.POLLIN)
        return partial(poll.poll, 0)
    return lambda: select.select([connection], [], [], 0)[0]


def read(connection: socket.socket) -> Response:
    """Raises OSError or HTTPException."""
    received = connection.recv(_READ_BYTES)
    if head := _USUAL_HEAD.match(received):
        content, length = received[head.end() :], int(head[1])
        if len(content) < length:
            content = _with_rest(connection, content, length)
        return Response(200, None, content[:length], len(content) > length)
    with HTTPResponse(cast(socket.socket, _StartedResponse(received, connection))) as response:
        response.begin()
        return Response(response.status, response.getheader("Retry-After"), response.read(), response.will_close)


def _with_rest(connection: socket.socket, start: bytes, length: int) -> bytes:
    chunks, missing = [start], length - len(start)
    while missing > 0:
        chunks.append(connection.recv(min(missing, _READ_BYTES)))
        if not chunks[-1]:
            raise IncompleteRead(b"".join(chunks), missing)
        missing -= len(chunks[-1])
    return b"".join(chunks)


class _StartedResponse(RawIOBase):
    """A socket for http.client, which first yields the bytes that were already received."""

    def __init__(self, received: bytes, connection: socket.socket) -> None:
        self._received = BytesIO(received)
        self._connection = connection

    def makefile(self, _mode: str) -> BufferedReader[_StartedResponse]:
        return BufferedReader(self)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._received.readinto(buffer) or self._connection.recv_into(buffer)

"""One HTTP request and its response on a connection.

http.client writes head and body separately, and parses headers with the email parser. That dominates the cost of a
call. So a node's usual response is parsed here, and only the others are left to http.client.
"""

from __future__ import annotations

import re
import socket
from collections.abc import Mapping
from http.client import HTTPResponse, IncompleteRead, InvalidURL
from io import BufferedReader, BytesIO, RawIOBase
from typing import Any, NamedTuple, cast
from urllib.parse import urlsplit

from simpul.transport.call import Call

_USUAL_HEAD = re.compile(
    rb"HTTP/1\.1 200 OK\r\n(?:(?!connection|transfer-encoding|content-length)[\w-]+: [^\r\n]*\r\n)*"
    rb"content-length: (\d{1,9})\r\n(?:(?!connection|transfer-encoding|content-length)[\w-]+: [^\r\n]*\r\n)*\r\n",
    re.IGNORECASE,
)
_NOT_IN_PATH = re.compile(r"[^!-~]")
_READ_BYTES = 96 << 10


class Response(NamedTuple):
    status: int
    retry_after: str | None
    content: bytes
    will_close: bool


class RequestWriter:
    """Writes the requests for one node. What is the same in all of them is formatted once."""

    def __init__(self, url: str, headers: Mapping[str, str]) -> None:
        node = urlsplit(url)
        host = node.netloc if node.netloc.isascii() else node.netloc.encode("idna").decode()
        self._base_path = node.path
        self._common = _lines({"Host": host, "Accept-Encoding": "identity", **headers})

    def write(self, connection: socket.socket, call: Call, headers: Mapping[str, str]) -> None:
        """Raises OSError or HTTPException."""
        path = self._base_path + call.path
        if _NOT_IN_PATH.search(path):
            raise InvalidURL(f"the path {path!r} has a character that must be written with %")
        length = f"Content-Length: {len(call.body)}\r\n" if call.body else ""
        head = f"{call.method} {path} HTTP/1.1\r\n{self._common}{length}{_lines(headers) if headers else ''}\r\n"
        connection.sendall(head.encode("latin-1") + call.body)


def _lines(headers: Mapping[str, str]) -> str:
    return "".join(f"{name}: {value}\r\n" for name, value in headers.items())


def read(connection: socket.socket) -> Response:
    """Raises OSError or HTTPException."""
    received = connection.recv(_READ_BYTES)
    if head := _USUAL_HEAD.match(received):
        chunks, missing = [received[head.end() :]], head.end() + int(head[1]) - len(received)
        while missing > 0:
            chunks.append(connection.recv(min(missing, _READ_BYTES)))
            if not chunks[-1]:
                raise IncompleteRead(b"".join(chunks), missing)
            missing -= len(chunks[-1])
        return Response(200, None, b"".join(chunks)[: int(head[1])], will_close=missing < 0)
    with HTTPResponse(cast(socket.socket, _StartedResponse(received, connection))) as response:
        response.begin()
        return Response(response.status, response.getheader("Retry-After"), response.read(), response.will_close)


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

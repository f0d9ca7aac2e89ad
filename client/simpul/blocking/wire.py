"""One HTTP request and its response on a connection.

http.client writes head and body separately, and parses headers with the email parser. That dominates the cost of a
call. So a node's usual response is parsed here, and only the others are left to http.client.
"""

from __future__ import annotations

import re
import socket
from collections.abc import Mapping
from http.client import HTTPResponse, InvalidURL
from io import BufferedReader
from typing import NamedTuple, cast
from urllib.parse import urlsplit

from simpul.transport.call import Call

_USUAL_HEAD = re.compile(
    rb"HTTP/1\.1 200 OK\r\n(?:(?!connection|transfer-encoding|content-length)[\w-]+: [^\r\n]*\r\n)*"
    rb"content-length: (\d{1,9})\r\n(?:(?!connection|transfer-encoding|content-length)[\w-]+: [^\r\n]*\r\n)*\r\n",
    re.IGNORECASE,
)
_NOT_IN_PATH = re.compile(r"[^!-~]")


class Response(NamedTuple):
    status: int
    retry_after: str | None
    content: bytes
    will_close: bool


class _PeekedSocket(NamedTuple):
    """Wraps a socket whose first bytes have been peeked at."""

    file: BufferedReader

    def makefile(self, _mode: str) -> BufferedReader:
        return self.file


def write(connection: socket.socket, url: str, call: Call, headers: Mapping[str, str]) -> None:
    """Raises OSError or HTTPException."""
    node = urlsplit(url)
    path = node.path + call.path
    if _NOT_IN_PATH.search(path):
        raise InvalidURL(f"the path {path!r} has a character that must be written with %")
    host = node.netloc if node.netloc.isascii() else node.netloc.encode("idna").decode()
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    length = f"Content-Length: {len(call.body)}\r\n" if call.body else ""
    head = f"{call.method} {path} HTTP/1.1\r\nHost: {host}\r\nAccept-Encoding: identity\r\n{length}{lines}\r\n"
    connection.sendall(head.encode("latin-1") + call.body)


def read(connection: socket.socket) -> Response:
    """Raises OSError or HTTPException."""
    with connection.makefile("rb") as file:
        peeked = file.peek()
        head = _USUAL_HEAD.match(peeked)
        if head and len(peeked) == head.end() + int(head[1]):
            return Response(200, None, peeked[head.end() :], False)
        with HTTPResponse(cast(socket.socket, _PeekedSocket(file))) as response:
            response.begin()
            return Response(response.status, response.getheader("Retry-After"), response.read(), response.will_close)

"""A blocking HTTP connection that sends and receives in separate steps, so that one thread can drive many."""

import re
import select
import socket
from time import monotonic
from typing import Any, Self

import orjson

from loadtest import bodies
from loadtest.stage import BenchError

ANSWER_S = 60
IDLE_S = 60
"""A node closes connections that stay idle, so an older one is replaced."""
_HEAD = re.compile(rb"HTTP/1.1 (\d+) .*?\r\n(?i:content-length): (\d+)\r\n(?:[^\r]+\r\n)*\r\n", re.DOTALL)


class Busy(BenchError):
    """The node refused a request because Redis is slower than its callers. The request had no effect."""


class Caller:
    def __init__(self, port: int, id_ttl_ms: int = bodies.ID_TTL_MS, *, key: str = "") -> None:
        self._port = port
        self._id_ttl_line = f"{bodies.ID_TTL_HEADER}: {id_ttl_ms}\r\n"
        self._key_line = f"Authorization: Bearer {key}\r\n" if key else ""
        self._socket: socket.socket | None = None
        self._answered_at = 0.0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        if self._socket:
            self._socket.close()

    def post(self, path: str, **body: Any) -> Any:
        self.send(path, **body)
        return self.receive()

    def send(self, path: str, **body: Any) -> None:
        if self._socket is None or monotonic() - self._answered_at > IDLE_S:
            self.__exit__()
            self._socket = socket.create_connection(("127.0.0.1", self._port), ANSWER_S)
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        content = orjson.dumps(body)
        id_ttl_line = self._id_ttl_line if bodies.has_id_ttl(path, body) else ""
        more_lines = self._key_line + id_ttl_line
        head = f"POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(content)}\r\n{more_lines}\r\n"
        self._socket.sendall(head.encode() + content)

    def is_answered(self) -> bool:
        assert self._socket
        poll = select.poll()
        poll.register(self._socket, select.POLLIN)
        return bool(poll.poll(0))

    def receive(self) -> Any:
        """The answer's JSON. Raises BenchError unless its status is 200."""
        assert self._socket
        received = bytearray()
        while not (head := _HEAD.match(received)) or len(received) < head.end() + int(head[2]):
            if not (more := self._socket.recv(65536)):
                raise BenchError("the node closed a connection")
            received += more
        self._answered_at = monotonic()
        if head[1] != b"200":
            kind = Busy if b'"store_busy"' in received else BenchError
            raise kind(f"the node answered {head[1].decode()}: {received[head.end() :].decode()}")
        return orjson.loads(received[head.end() :])


def fill(port: int, topic: str, messages: int) -> None:
    """Publishes so many messages, in batches of 1,000."""
    with Caller(port) as caller:
        for done in range(0, messages, 1000):
            caller.post("/queue/publish", **bodies.publish_batch(topic, min(1000, messages - done)))

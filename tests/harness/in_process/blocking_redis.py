"""The socket under the fake links of `direct_node` and `fenced_redis`."""

import socket
from typing import Any

import hiredis

from tests.harness.support import DEADLINE_S


class BlockingRedis:
    """A connection that blocks until Redis replies, so no other task runs during a call. Errors are returned."""

    def __init__(self, port: int) -> None:
        self.port = port
        self._socket = socket.create_connection(("127.0.0.1", port), timeout=DEADLINE_S)
        self._reader = hiredis.Reader()

    def ask(self, *command: Any) -> Any:
        return self.ask_packed(hiredis.pack_command(command))

    def ask_packed(self, packed: bytes) -> Any:
        self._socket.sendall(packed)
        return self.read()

    def read(self) -> Any:
        while (reply := self._reader.gets()) is False:
            self._reader.feed(self._socket.recv(1 << 16))
        return reply

    def close(self) -> None:
        self._socket.close()

"""A proxy on loopback that makes a real Redis look like that of a provider."""

import re
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from tests.harness.support import RedisServer, subscribes

_INFO = re.compile(rb"\$(\d+)\r\n(?=# \w+\r\n)")


class RedisProxy:
    """New connections lead to `target`. INFO lacks the `hidden` fields, and has those of `fixed` with their values."""

    def __init__(self, target: RedisServer, hidden: tuple[str, ...], fixed: dict[str, str]) -> None:
        self.target = target
        self._hidden, self._fixed = hidden, fixed
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"redis://127.0.0.1:{self._listener.getsockname()[1]}"
        self._clients: list[socket.socket] = []
        self._subscribers: set[socket.socket] = set()
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self, *, links: bool = True, subscriptions: bool = True) -> None:
        for client in list(self._clients):
            if subscriptions if client in self._subscribers else links:
                _end(client)

    def close(self) -> None:
        _end(self._listener)
        self._listener.close()
        self.cut()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                self._clients.append(client)
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with client, suppress(OSError), socket.create_connection(("127.0.0.1", self.target.port)) as server:
            for one in (client, server):
                one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            answering = threading.Thread(target=self._answer, args=(server, client), daemon=True)
            answering.start()
            with suppress(OSError):
                while data := client.recv(1 << 16):
                    if subscribes(data):
                        self._subscribers.add(client)
                    server.sendall(data)
            _end(server)
            answering.join()

    def _answer(self, server: socket.socket, client: socket.socket) -> None:
        with suppress(OSError):
            while data := server.recv(1 << 16):
                while found := _INFO.search(data):
                    end = found.end() + int(found[1])
                    while len(data) < end and (more := server.recv(1 << 16)):
                        data += more
                    info = self._shown(data[found.end() : end].decode()).encode()
                    client.sendall(b"%b$%d\r\n%b" % (data[: found.start()], len(info), info))
                    data = data[end:]
                client.sendall(data)
        _end(client)

    def _shown(self, info: str) -> str:
        lines = ((line.partition(":")[0], line) for line in info.split("\r\n"))
        kept = ((name, line) for name, line in lines if not name.startswith(self._hidden))
        return "\r\n".join(f"{name}:{self._fixed[name]}" if name in self._fixed else line for name, line in kept)


def _end(one: socket.socket) -> None:
    with suppress(OSError):
        one.shutdown(socket.SHUT_RDWR)


@contextmanager
def proxied(target: RedisServer, *hidden: str, **fixed: str) -> Iterator[RedisProxy]:
    proxy = RedisProxy(target, hidden, fixed)
    try:
        yield proxy
    finally:
        proxy.close()

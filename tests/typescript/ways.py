"""Proxies between one client and the nodes, which drop the traffic that a scenario selects."""

import socket
import threading
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress


class Ways:
    """One address for each node. The address that the client asks first leads to the first node."""

    def __init__(self, ports: Sequence[int], *, has_one_name: bool = False) -> None:
        self.requests: list[str] = []
        """The path of each POST."""
        self.drop_response_to: set[str] = set()
        """The next POST to each of these paths is executed, and its connection closed in place of the response."""
        self.is_cut = False
        """Whether everything is lost in silence."""
        self.first_response: bytes | None = None
        """What the first address sends in place of its node's responses. With no bytes, it hangs."""
        self.refusal = b""
        """What all addresses send in place of forwarding a request, unless it is in `drop_response_to`."""
        self.rewrite: Callable[[bytes], bytes] = lambda data: data
        """Changes what the client sends."""
        self.sent_bytes = Counter[str]()
        """By the path of the POST."""
        self._ports = ports
        self._used: list[socket.socket] = []
        self._listeners = [socket.create_server(("127.0.0.1", 0)) for _ in (ports[:1] if has_one_name else ports)]
        self.urls = [f"http://127.0.0.1:{listener.getsockname()[1]}" for listener in self._listeners]
        if has_one_name:
            port = self._listeners[0].getsockname()[1]
            self._listeners += [socket.create_server((host, port)) for host in ("127.0.0.2", "127.0.0.3")]
            self.urls = [f"http://localhost:{port}"]
        for listener in self._listeners:
            threading.Thread(target=self._accept, args=(listener,), daemon=True).start()

    def close(self) -> None:
        for listener in self._listeners:
            _end(listener)
            listener.close()

    def _accept(self, listener: socket.socket) -> None:
        with suppress(OSError):
            while True:
                client, _ = listener.accept()
                if listener not in self._used:
                    self._used.append(listener)
                port = self._ports[self._used.index(listener)]
                threading.Thread(target=self._serve, args=(client, port), daemon=True).start()

    def _serve(self, client: socket.socket, port: int) -> None:
        with client, suppress(OSError), socket.create_connection(("127.0.0.1", port)) as node:
            for one in (client, node):
                one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            loses = threading.Event()
            forwarding = threading.Thread(target=self._forward_responses, args=(node, client, loses), daemon=True)
            forwarding.start()
            path = ""
            with suppress(OSError):
                while data := client.recv(1 << 16):
                    if data.startswith(b"POST "):
                        self.requests.append(path := data.split()[1].decode())
                        if path in self.drop_response_to:
                            self.drop_response_to.remove(path)
                            loses.set()
                    self.sent_bytes[path] += len(data)
                    if port == self._ports[0] and self.first_response is not None:
                        client.sendall(self.first_response)
                    elif self.refusal and not loses.is_set():
                        client.sendall(self.refusal)
                    elif not self.is_cut:
                        node.sendall(self.rewrite(data))
            _end(node)
            forwarding.join()

    def _forward_responses(self, node: socket.socket, client: socket.socket, loses: threading.Event) -> None:
        with suppress(OSError):
            while (data := node.recv(1 << 16)) and not loses.is_set():
                if not self.is_cut:
                    client.sendall(data)
        _end(client)


def _end(one: socket.socket) -> None:
    with suppress(OSError):
        one.shutdown(socket.SHUT_RDWR)

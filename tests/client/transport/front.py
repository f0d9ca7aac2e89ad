"""An HTTP server that stands for a node or a load balancer, and records its requests."""

import json
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple

SILENCE = None


class Asked(NamedTuple):
    connection: int
    """Connections are numbered as they were opened."""
    path: str
    body: dict
    authorization: str | None
    at: float


class Front(ThreadingHTTPServer):
    """An address that stands for a node, or for a balancer before several. It never closes a connection."""

    request_queue_size = 512

    def __init__(self, answer: Callable[[Asked], tuple | None]) -> None:
        super().__init__(("127.0.0.1", 0), FrontHandler)
        self.answer, self.url = answer, f"http://127.0.0.1:{self.server_port}"
        self.asked, self.opened, self.closed = [], [], []

    def handle_error(self, request, client_address) -> None:
        """A client may leave before its answer."""


class FrontHandler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self) -> None:
        self.server.opened.append(self)
        try:
            super().handle()
        finally:
            self.server.closed.append(self)

    def do_POST(self) -> None:
        sent = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        asked = Asked(self.server.opened.index(self), self.path, sent, self.headers["Authorization"], time.monotonic())
        self.server.asked.append(asked)
        if (answer := self.server.answer(asked)) is not SILENCE:
            status, headers, fields = answer
            body = json.dumps(fields).encode()
            self.send_response(status)
            for name, value in {**headers, "content-length": len(body)}.items():
                self.send_header(name, str(value))
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None: ...


@contextmanager
def serving(answer) -> Iterator[Front]:
    with Front(answer) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()

"""Clients spread over new nodes whose proxies close /readyz. 0.17.0 moved only after 401, 403 and 404."""

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("proxies", [400, None], ids=["400", "hang-up"], indirect=True)]

PYTHON = """
import inspect, sys
from simpul.common import clock

async def result_of(call):
    return await call if inspect.isawaitable(call) else call

async def main():
    deadline = time.monotonic() + 20
    clients = [globals()[sys.argv[1]](sys.argv[2], timeout=60) for _ in range(10)]
    clock.moved_s += 5
    while not any([await result_of(client.put("key", 1)) == 2 for client in clients]):
        assert time.monotonic() < deadline, "no client has moved"
        await asyncio.sleep(0.01)
    for client in clients:
        await result_of(client.close())

asyncio.run(main())
"""
TYPESCRIPT = """
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Simpul } from "simpul";

const clients = Array.from({ length: 10 }, () => new Simpul({ timeoutMs: 60_000 }));
const realNow = performance.now.bind(performance);
performance.now = () => realNow() + 5_000;
const deadline = Date.now() + 20_000;
while (!(await Promise.all(clients.map((sp) => sp.cache.put("key", 1)))).includes(2)) {
  assert.ok(Date.now() < deadline, "no client has moved");
  await sleep(10);
}
await Promise.all(clients.map((sp) => sp.close()));
"""


class Proxies(ThreadingHTTPServer):
    """One old node and many new ones, each below a path. A put returns the version 2 only at a new node."""

    request_queue_size = 128

    def __init__(self, readiness: int | None) -> None:
        """`readiness`: the status for /readyz. With None, the proxy hangs up, as nginx does for `return 444`."""
        super().__init__(("127.0.0.1", 0), _Handler)
        self.readiness = readiness
        self.old_url = f"http://127.0.0.1:{self.server_port}/old"
        self.urls = [self.old_url, *(f"http://127.0.0.1:{self.server_port}/new{number}" for number in range(20))]


class _Handler(BaseHTTPRequestHandler):
    server: Proxies

    def do_GET(self) -> None:
        if self.path.endswith("/nodes"):
            self._respond(200, {"nodes": [{"url": url} for url in self.server.urls]})
        elif self.server.readiness is not None:
            self._respond(self.server.readiness, {})

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self._respond(200, {"ok": True, "version": 1 if self.path.startswith("/old") else 2})

    def _respond(self, status: int, fields: object) -> None:
        body = json.dumps(fields).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def proxies(request: pytest.FixtureRequest) -> Iterator[Proxies]:
    with Proxies(request.param) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize("client", ["Simpul", "AsyncSimpul"])
def test_python_clients_move_to_new_nodes(shop: Shop, proxies: Proxies, client: str) -> None:
    log_at_exit(shop.python(PYTHON, "shop.py", client, proxies.old_url))


def test_typescript_clients_move_to_new_nodes(javascript, proxies: Proxies) -> None:
    done = javascript.run(TYPESCRIPT, SIMPUL_URL=proxies.old_url)
    assert done.returncode == 0, done.stderr

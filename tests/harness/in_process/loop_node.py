"""A whole node on a thread of the test's process, with real sockets and real time.

Use it for the HTTP tier, or to patch or inspect a running node. For the rules of an operation
`tests/harness/in_process/direct_node.py` is cheaper. To kill or restart nodes, use the processes of
`tests/harness/support.py`.
"""

import asyncio
import contextlib
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Any

import uvicorn
import uvloop
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

from simpul_server.assembly import assemble
from simpul_server.http.protocol.connection import Connection
from simpul_server.node import application, protocol_of
from simpul_server.runtime.garbage_collection import ShortCollections
from simpul_server.settings import config
from simpul_server.settings.risks import ALL_RISKS
from tests.harness.clients.wire import Wire, connected
from tests.harness.suite.quick_suite import patient, real_server, require_slow
from tests.harness.support import PATIENT, START_MOST_S, HttpNode, free_port, keep_delegation, redis_server, wait_until


class _Server(uvicorn.Server):
    def capture_signals(self) -> Any:
        """Signals are for the main thread."""
        return contextlib.nullcontext()


@real_server
class LoopNode(HttpNode):
    """Listens on `port` as a node does, and on `plain_port` with uvicorn's own protocol before the same application."""

    def __init__(self, folder: Path, redis_url: str, tls: ssl.SSLContext | None = None, **env: str) -> None:
        """`tls`: of its clients, for a node with a certificate."""
        self.port, self.plain_port = free_port(), free_port()
        self.tls = tls
        self.url = f"http{'s' if tls else ''}://127.0.0.1:{self.port}"
        self.env = {"SIMPUL_DATA": str(folder), "REDIS_URL": redis_url, "HTTP_PORT": str(self.port)}
        self.env |= {"SIMPUL_ACCEPT_RISKS": ALL_RISKS, **env}
        self.context = assemble(config.load(self.env))
        self.loop = uvloop.new_event_loop()
        self._is_up = threading.Event()
        self._collections = ShortCollections()
        self._thread = threading.Thread(target=self.loop.run_until_complete, args=(self._serve(),), daemon=True)

    async def _serve(self) -> None:
        app = application(self.context)
        common: dict[str, Any] = {"ws": "none", "log_config": None, "access_log": False, "proxy_headers": False}
        plain = uvicorn.Config(app, lifespan="off", server_header=False, **common)
        plain.load()
        self.server = server = _Server(
            uvicorn.Config(
                app,
                http=protocol_of(app, self.context.certificates),
                port=self.port,
                server_header=False,
                timeout_graceful_shutdown=1,
                **common,
            )
        )

        def plain_protocol() -> HttpToolsProtocol:
            return HttpToolsProtocol(plain, server.server_state, {})

        listener = await self.loop.create_server(plain_protocol, "127.0.0.1", self.plain_port)
        serving = asyncio.create_task(server.serve())
        while not server.started and not serving.done():  # noqa: ASYNC110 - uvicorn has no event for this
            await asyncio.sleep(0.01)
        self._is_up.set()
        await serving
        listener.close()

    def _is_ready(self) -> bool:
        try:
            return self.get("/readyz").status == 200
        except OSError:  # a short timeout of the test can close this connection while the start keeps the node busy
            return False

    def start(self) -> "LoopNode":
        require_slow("starts a node")
        self._collections.begin()
        self._thread.start()
        assert self._is_up.wait(START_MOST_S)
        wait_until(self._is_ready, "the node to be ready", START_MOST_S)
        return self

    def stop(self) -> None:
        self.server.should_exit = True
        self._thread.join()
        self.loop.close()
        self._collections.end()

    def connected(self) -> AbstractContextManager[Wire]:
        """A new connection, secured if the node speaks TLS."""
        return connected(self.port, tls=self.tls)

    def connections(self) -> list[Connection]:
        return [one for one in list(self.server.server_state.connections) if isinstance(one, Connection)]

    def refused(self) -> list[Connection]:
        """Connections that were sent a refusal and are still open."""
        return [connection for connection in self.connections() if connection._refusal is not None]

    def in_loop(self, work: Callable[[], Any]) -> None:
        """Run `work` on the node's event loop and wait for it."""
        done = threading.Event()
        self.loop.call_soon_threadsafe(work)
        self.loop.call_soon_threadsafe(done.set)
        assert done.wait(START_MOST_S)


@contextmanager
@patient
def shared_loop_node(folder: Path, tls: ssl.SSLContext | None = None, **env: str) -> Iterator[LoopNode]:
    """A node with a Redis of its own, which stays healthy when the machine is busy."""
    with redis_server(folder / "redis") as server:
        node = LoopNode(folder / "n1", server.url, tls, **PATIENT | env).start()
        try:
            keep_delegation(node, env)
            yield node
        finally:
            node.stop()

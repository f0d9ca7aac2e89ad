"""NATS JetStream on three servers without TLS. A publish is acknowledged when two of them have it."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial
from importlib import import_module
from time import monotonic
from typing import Any

from loadtest.links import Link, Links, port_through
from loadtest.stage import BenchError, Stage, new_name, program, require_library
from tests.harness.support import START_MOST_S, free_port

SERVERS = ("n1", "n2", "n3")
RETRY_S = 0.2


@asynccontextmanager
async def publisher(stage: Stage, links: Links | None = None) -> AsyncIterator[Callable[[bytes], Awaitable[object]]]:
    """Publishes at the leader of the stream, which saves the peer a hop."""
    require_library("nats", "nats-py")
    connect, urls, name = import_module("nats").connect, _start_servers(stage, links), new_name()
    async with await connect(list(urls.values())) as connection:
        leader = await _add_stream(connection.jetstream(timeout=1), name)
    async with await connect(urls[leader]) as connection:
        version = connection.connected_server_version
        stage.notes.append(f"JetStream is that of nats-server {version.major}.{version.minor}.")
        yield partial(connection.jetstream().publish, name)


def _start_servers(stage: Stage, links: Links | None) -> dict[str, str]:
    """Returns their URLs, by name."""
    route_ports = {name: free_port() for name in SERVERS}
    advertised = {name: f"127.0.0.1:{port_through(links, Link.REPLICA, port)}" for name, port in route_ports.items()}
    urls = {}
    for name, route_port in route_ports.items():
        port = free_port()
        own = ("-n", name, "-a", "127.0.0.1", "-p", str(port), "-js", "-sd", str(stage.folder()))
        routes = ",".join(f"nats://{address}" for address in advertised.values())
        cluster = ("--cluster_name", "bench", "--cluster", f"nats://127.0.0.1:{route_port}", "--routes", routes)
        stage.serve(port, program("nats-server"), *own, *cluster, "--cluster_advertise", advertised[name])
        urls[name] = f"nats://127.0.0.1:{port_through(links, Link.CLIENT, port)}"
    return urls


async def _add_stream(jetstream: Any, name: str) -> str:
    """Returns the stream's leader. The servers refuse until they have elected a leader of their own."""
    deadline = monotonic() + START_MOST_S
    while True:
        try:
            stream = await jetstream.add_stream(
                name=name, subjects=[name], storage="file", retention="workqueue", num_replicas=len(SERVERS)
            )
            return str(stream.cluster.leader)
        except import_module("nats.errors").Error as error:
            if monotonic() > deadline:
                raise BenchError(f"JetStream created no stream: {error!r}") from error
            await asyncio.sleep(RETRY_S)

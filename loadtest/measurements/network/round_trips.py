"""How many round trips a call makes in sequence on each link.

A call is timed with BASE_MS on all links, and again with EXTRA_MS more on one link. The difference, divided by
EXTRA_MS, is the number of round trips that the caller waited for. CPU time is in both times, so it cancels out.
The deployments mostly wait, so they are measured at the same time, each with its own servers and relay.
Each time is the shortest of its rounds, because the work of another deployment can only lengthen it.
"""

import asyncio
from collections.abc import Iterator
from contextlib import AsyncExitStack
from time import perf_counter
from typing import NamedTuple

from loadtest.links import Link, Links
from loadtest.measurements.network import sides
from loadtest.peers.waiting_redis import REPLICAS
from loadtest.rounds import table
from loadtest.stage import Stage
from simpul_server.store.connection.congestion import USED_S

BASE_MS = 10
EXTRA_MS = 30
SETTLE_S = 0.15
"""The pause before a call, in which the requests that follow the previous call end, such as a worker's next fetch."""
QUIET_S = 3 * USED_S
"""The pause before a burst. The node's congestion window shrinks in this time, but connections stay open."""


class Deployment(NamedTuple):
    links: Links
    calls: sides.Calls
    columns: dict[Link, str]
    """The links that it has, with their column heads."""


async def duration_ms(deployment: Deployment, title: str, longer_link: Link | None) -> float:
    deployment.links.set_round_trips({link: BASE_MS + (EXTRA_MS if link is longer_link else 0) for link in Link})
    await asyncio.sleep(QUIET_S if title == sides.BURST else SETTLE_S)
    began = perf_counter()
    await deployment.calls[title](0)
    return 1000 * (perf_counter() - began)


async def count_round_trips(deployment: Deployment, rounds: int) -> dict[str, list[str]]:
    """The cells of each row, one for each link."""
    rows = {}
    for title, call in deployment.calls.items():
        for _ in range(3):  # opens connections, loads scripts and fills the near cache
            await call(0)
        durations: dict[Link | None, list[float]] = {link: [] for link in (None, *deployment.columns)}
        for _ in range(rounds):
            for link, samples in durations.items():
                samples.append(await duration_ms(deployment, title, link))
        base_ms = min(durations.pop(None))
        rows[title] = [f"{(min(samples) - base_ms) / EXTRA_MS:z.1f}" for samples in durations.values()]
    return rows


async def deploy(stage: Stage, clients: AsyncExitStack, replicas: int) -> tuple[Deployment, Deployment]:
    """Starts Simpul and its peers."""
    our_links, peer_links = Links(stage), Links(stage)
    our_columns = {Link.CLIENT: "client to node", Link.REDIS: "node to Redis"}
    peer_columns = {Link.CLIENT: "peer: client to server"}
    if replicas:
        our_columns[Link.REPLICA] = "Redis to replicas"
        peer_columns[Link.REPLICA] = "peer: server to replicas"
    port = sides.start_node(stage, our_links, replicas=replicas)
    on_peers = sides.on_replicated_peers if replicas else sides.on_peers
    our_calls = await clients.enter_async_context(sides.on_simpul(stage, port))
    peer_calls = await clients.enter_async_context(on_peers(stage, peer_links))
    return Deployment(our_links, our_calls, our_columns), Deployment(peer_links, peer_calls, peer_columns)


async def compare(heading: str, ours: Deployment, peer: Deployment, rounds: int) -> str:
    our_rows, peer_rows = await asyncio.gather(count_round_trips(ours, rounds), count_round_trips(peer, rounds))
    no_peer = [""] * len(peer.columns)
    rows = [[title, *cells, *peer_rows.get(title, no_peer)] for title, cells in our_rows.items()]
    return table([heading, *ours.columns.values(), *peer.columns.values()], rows)


async def tables(stage: Stage) -> tuple[str, str]:
    async with AsyncExitStack() as clients:
        single = await deploy(stage, clients, replicas=0)
        replicated = await deploy(stage, clients, REPLICAS)
        return await asyncio.gather(
            compare("round trips without replicas", *single, stage.rounds(5)),
            compare("round trips with two replicas", *replicated, stage.rounds(5)),
        )


def measure(stage: Stage) -> Iterator[str]:
    yield from asyncio.run(tables(stage))

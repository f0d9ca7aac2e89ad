"""Simpul over HTTP beside other programs that do the same work, each through its own library."""

from collections.abc import Iterator
from functools import partial

from loadtest.peers import Works, jetstream, node_queues, redis_lock, simpul_http, webdis
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

PEERS = {"BullMQ": node_queues, "JetStream": jetstream, "python-redis-lock": redis_lock, "webdis": webdis}
ROWS = {
    "delivery": ("from a publish to a waiting consumer, p50 ms", 100),
    "hand_offs": ("hand-offs of one lock among 32 waiters at one node", 640),
    "hand_offs_apart": ("the same, each to another node", 640),
    "publish": ("publish, one message a request", 8_000),
    "consume": ("consume and ack, one at a time", 4_000),
    "get": ("get of a hot key", 0),
    "publish_batches": ("publish in batches", 12_000),
    "consume_batches": ("consume and ack in batches", 8_000),
}
"""The title of each work, and how often it is done in a round. Where wrk sends the requests, a round lasts a second."""


def measure(stage: Stage) -> Iterator[str]:
    sides: dict[str, Works] = {"Simpul": simpul_http.start(stage)}
    for name, peer in PEERS.items():
        with stage.if_installed():
            sides[name] = peer.start(stage)
    rows = []
    for work, (title, full) in ROWS.items():
        times = stage.size(full, 64)
        found = stage.turns({name: partial(works[work], times) for name, works in sides.items() if work in works})
        ours = found.pop("Simpul")
        theirs = ", ".join(f"{name} {figure(figures)}" for name, figures in found.items())
        speeds = [ratio(one, ours) if work == "delivery" else ratio(ours, one) for one in found.values()]
        rows.append([title, figure(ours), theirs, ", ".join(speeds)])
    yield table(["operations a second", "Simpul", "peers", "Simpul's speed, ratio to each peer"], rows)

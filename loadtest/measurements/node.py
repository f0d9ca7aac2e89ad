"""The TypeScript client beside BullMQ and ioredis: the same Node program on both libraries."""

from collections.abc import Iterator
from functools import partial

from loadtest.peers import Works, node_program, node_queues
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

QUEUE_ROWS = {
    "publish_serially": ("publish, one caller", 2_000),
    "publish": ("publish, 32 callers", 8_000),
    "consume_serially": ("worker, concurrency 1", 2_000),
    "consume": ("worker, concurrency 32", 5_000),
}
"""The title of each work, and the number of jobs in a round."""
CACHE_ROWS = {
    "get:1": ("`get`, one caller", 1_500),
    "get:32": ("`get`, 32 callers", 16_000),
    "strong_get:1": ("strong `get`, one caller", 1_000),
    "strong_get:32": ("strong `get`, 32 callers", 12_000),
    "local_get:1": ("`get` with `localCache`, one caller", 5_000),
    "local_get:32": ("`get` with `localCache`, 32 callers", 20_000),
    "put:1": ("`put`, one caller", 1_000),
    "put:32": ("`put`, 32 callers", 10_000),
}


def measure(stage: Stage) -> Iterator[str]:
    queues = {"BullMQ": node_queues.start(stage), "Simpul": node_queues.start_simpul(stage)}
    yield _compare(stage, "jobs a second", "BullMQ", queues, QUEUE_ROWS)
    caches = {name: node_program.start(stage, "node_caches.cjs", name, CACHE_ROWS) for name in ("ioredis", "Simpul")}
    yield _compare(stage, "calls a second", "ioredis", caches, CACHE_ROWS)


def _compare(stage: Stage, unit: str, peer: str, sides: dict[str, Works], plan: dict[str, tuple[str, int]]) -> str:
    rows = []
    for work, (title, full) in plan.items():
        times = stage.size(full, 64)
        found = stage.turns({name: partial(works[work], times) for name, works in sides.items()}, 15)
        ours, theirs = found["Simpul"], found[peer]
        rows.append([title, figure(ours), figure(theirs), ratio(ours, theirs)])
    return table([unit, "Simpul", peer, "ratio"], rows)

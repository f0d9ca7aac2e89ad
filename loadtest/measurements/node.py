"""The TypeScript client beside BullMQ: the same Node program on both libraries."""

from collections.abc import Iterator
from functools import partial

from loadtest.peers import node_queues
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

ROWS = {
    "publish_serially": ("publish, one caller", 2_000),
    "publish": ("publish, 32 callers", 8_000),
    "consume_serially": ("worker, concurrency 1", 2_000),
    "consume": ("worker, concurrency 32", 5_000),
}
"""The title of each work, and the number of jobs in a round."""


def measure(stage: Stage) -> Iterator[str]:
    sides = {"BullMQ": node_queues.start(stage), "Simpul": node_queues.start_simpul(stage)}
    rows = []
    for work, (title, full) in ROWS.items():
        times = stage.size(full, 64)
        found = stage.turns({name: partial(works[work], times) for name, works in sides.items()}, 9)
        ours, theirs = found["Simpul"], found["BullMQ"]
        rows.append([title, figure(ours), figure(theirs), ratio(ours, theirs)])
    yield table(["jobs a second", "Simpul", "BullMQ", "ratio"], rows)

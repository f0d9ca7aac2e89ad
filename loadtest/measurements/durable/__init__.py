"""A replication group that fsyncs each write: beside peers that are as durable, and through each client."""

from collections.abc import Iterator

from loadtest.measurements.durable import clients, peers
from loadtest.stage import Stage


def measure(stage: Stage) -> Iterator[str]:
    yield from peers.measure(stage)
    with stage.part() as part:
        yield clients.measure(part)

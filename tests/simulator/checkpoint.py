"""A cluster that has begun to serve, from which many runs go on: to begin anew each time would take longer than a run.

Each run is a fork of this process. So it finds the nodes as they were, and leaves nothing behind but what it did to
Valkey. That is put right before the next.
"""

from collections.abc import Callable
from typing import TypeVar

from tests.simulator.cluster import Cluster
from tests.simulator.forks import in_fork

Result = TypeVar("Result")


class Checkpoint:
    def __init__(self, cluster: Cluster) -> None:
        """`cluster` serves."""
        self.cluster = cluster
        self._data = cluster.redis.valkey.copy()

    def run(self, seed: str, body: Callable[[Cluster], Result]) -> Result:
        """What `body` returns, in a world that goes on as this seed wants. Raises ForkFailed."""

        def resume() -> Result:
            cluster = self.cluster
            cluster.redis.restore(self._data)
            cluster.empty_folder()
            cluster.world.reseed(seed)
            return body(cluster)

        return in_fork(resume)

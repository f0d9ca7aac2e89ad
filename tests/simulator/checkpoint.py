"""A checkpoint of a booted cluster. Many runs start from one checkpoint, because booting takes longer than a run.

Each run is a fork of this process, so it finds the nodes unchanged. Valkey is another process, so its data is restored
before each run.
"""

from collections.abc import Callable
from typing import TypeVar

from tests.simulator.cluster import Cluster
from tests.simulator.forks import in_fork

Result = TypeVar("Result")


class Checkpoint:
    def __init__(self, cluster: Cluster) -> None:
        """`cluster` must be serving already."""
        self.cluster = cluster
        self._data = cluster.redis.valkey.copy()
        self._replication_offset = cluster.redis.valkey.replicas.offset

    def run(self, seed: str, body: Callable[[Cluster], Result]) -> Result:
        """Reseed the cluster in a fork and return the result of `body`. Raises ForkFailed."""

        def resume() -> Result:
            cluster = self.cluster
            cluster.redis.restore(self._data)
            # The leader remembers the offset, and would take replicas below it for lagging ones.
            cluster.redis.valkey.replicas.offset = self._replication_offset
            cluster.empty_folder()
            cluster.world.reseed(seed)
            return body(cluster)

        return in_fork(resume)

"""Adds maintenance to address_model.py: a minimum of replicas, promotions by hand, lag, and restored copies."""

from collections.abc import Iterator
from dataclasses import dataclass

from simpul_server.store.topology.primary_rule import Accepted, Observation
from tests.server.store.topology.address_model import Event, World

LOSSY_EVENTS = ("promote_lagging", "switch_to_copy")
"""With these events, the operator gives up acknowledged writes, whatever the rule does."""


@dataclass(unsafe_hash=True)
class MaintainedWorld(World):
    minimum: int = 0
    """`min-replicas-to-write` on every server: 0 or 1."""

    def events(self) -> Iterator[Event]:
        yield from super().events()
        for host, server in enumerate(self.servers):
            if host == self.intended:
                continue
            if server.follows is not None:
                if self._replica_count(server.follows) > 1:
                    yield "promote_alone", host
                if server.follows != self.intended:
                    yield "attach", host
                if server.is_in_sync and server.follows == self.link and len(self.in_sync_hosts) > self.minimum:
                    yield "promote_lagging", host
            if server.has_own_replica:
                yield "switch_to_copy", host
            if not server.is_up and self.is_primary(self.intended):
                yield from ((name, host) for name in ("restore", "restore_and_fail_over", "move_to_failed_over_copy"))

    # The events

    def promote_alone(self, host: int) -> None:
        """The other replicas stay with the old primary for now, as in the manual's steps for a move."""
        self._stop_following(host)
        self.intended = host

    def promote_lagging(self, host: int) -> None:
        """The replica leaves the in-sync set before its promotion."""
        self._change(host, is_in_sync=False)
        self.in_sync_hosts = tuple(other for other in self.in_sync_hosts if other != host)
        self.promote_alone(host)

    def restore(self, host: int) -> None:
        """A snapshot is restored, and gets a replica of its own. Nodes are not meant to use this copy."""
        self.restart(host, "aof")
        source = self.servers[self.intended]
        self._change(host, has_generation=source.has_generation, earlier_id=source.replication_id, has_own_replica=True)

    def restore_and_fail_over(self, host: int) -> None:
        """Like `restore`, followed by a failover between the copy and its replica."""
        self.restore(host)
        self._change(host, earlier_id="copy", has_replicated=True)

    def move_to_failed_over_copy(self, host: int) -> None:
        """The node is disconnected meanwhile, so the copy has all writes."""
        self.restore_and_fail_over(host)
        self.disconnect()
        self.switch_to_copy(host)

    def switch_to_copy(self, host: int) -> None:
        """The address moves on purpose, while the old primary keeps running."""
        self.intended = host
        self.point_to(host)

    # Redis

    def _replica_count(self, host: int) -> int:
        return sum(server.follows == host for server in self.servers) + self.servers[host].has_own_replica

    def observe(self, host: int, own_address: str = "") -> Observation:
        return super().observe(host, own_address)._replace(lacks_replicas=self._replica_count(host) < self.minimum)

    # The node

    def _accepted(self) -> Accepted:
        is_unverified = bool(self.in_sync_hosts) and not self.are_replicas_reachable
        return super()._accepted()._replace(has_unverified_replicas=is_unverified)

    def _keep_in_sync(self, waited_s: float) -> None:
        """Below the minimum, no member leaves the set and no write is acknowledged."""
        if self._replica_count(self.link) >= self.minimum:
            super()._keep_in_sync(waited_s)

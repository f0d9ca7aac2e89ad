"""The leader's check of the data's layout before it installs a fence: it refuses a later one, and migrates layout 2."""

from collections.abc import Mapping

from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.node.stored_sets import layout_refusal
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Partition
from simpul_server.migrations.layout_2.migration import Migration, has_layout_2
from simpul_server.runtime.clock import steady_s
from simpul_server.store.checked_commands import execute_checked
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries

STRETCH_S = 1.5
"""Seconds that a migration runs before the leader does its other work and reports the progress to the nodes."""


class Layouts:
    def __init__(self, machine: DecisionMachine, primaries: Primaries) -> None:
        self._machine = machine
        self._primaries = primaries
        self._migration = Migration(primaries)

    async def reconcile(self, connected: Mapping[Link, Incarnation]) -> None:
        """Return when all partitions at these primaries have a layout that the active scripts read.

        Raises Refused for a later layout, and while a migration is in progress. Raises the store's errors.
        """
        ends_at = steady_s() + STRETCH_S
        old = {link: await self._old_partitions(link) for link in connected}
        for link, fences in old.items():
            if unfinished := await self._migration.advance(link, connected[link].run_id, fences, ends_at):
                raise Refused(unfinished)

    async def _old_partitions(self, link: Link) -> dict[Partition, bytes]:
        """The partitions to migrate, with their fences. Raises Refused if any has a later layout than this release."""
        state, partitions = self._machine.state, self._primaries.partitions_of(link)
        layouts_of_sets = {version: stored.layout for version, stored in state.script_sets.items()}
        reads = [("MGET", partition.fence, partition.cluster, partition.layout) for partition in partitions]
        replies = await execute_checked(self._primaries, link, reads)
        old = {}
        for partition, (fence, cluster_id, stored_layout) in zip(partitions, replies, strict=True):
            layout = int(stored_layout or 0)
            if newer := layout_refusal(max(layout, state.layout), link.address):
                raise Refused(newer)
            is_ours = not cluster_id or cluster_id.decode() in (state.cluster_id, *state.adopted)
            if is_ours and has_layout_2(fence or b"", layout, layouts_of_sets):
                old[partition] = fence
        return old

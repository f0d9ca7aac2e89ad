"""Checks that a member still has the same disk. The disk of each member is learned at first contact, and never changed
silently.

A member that lost its disk has forgotten votes and entries that others counted. If it returned under its old name, it
could help to elect a second leader of a term, or one without a committed entry. So every message contains the random id
of its sender's disk, and each node stores the first id that it received from each other node. For a member that this
node has had no contact with yet, the log may have the id.
"""

import logging
from collections.abc import Callable, Collection, Mapping

from simpul_server.error_registry import RaftDiskReplaced
from simpul_server.raft.disk.storage import Job, Register
from simpul_server.raft.messages import NodeId

log = logging.getLogger("simpul.raft")


class Admission:
    """The disks by which this node knows the other members."""

    def __init__(
        self,
        known: Mapping[NodeId, str],
        registered: Callable[[NodeId], str],
        save: Callable[[Job, Callable[[], None]], None],
    ) -> None:
        """`known` comes from storage. `registered` returns the disk of a member according to the log, or an empty text.
        `save` makes a change durable and then calls back."""
        self._known = dict(known)
        self._registered_as = registered
        self._lost: frozenset[str] = frozenset()
        self._registering: set[NodeId] = set()
        self._save = save

    def admits(self, node: NodeId, disk: str) -> bool:
        """Whether messages of `node` may be accepted. Raises RaftDiskReplaced if another disk is known by that name.

        At first contact, this is False until the disk's id is stored durably here. Otherwise a message could be
        counted, and after a restart this node would accept the next disk under that name as the first.
        """
        known = self.disk_of(node)
        if disk in self._lost or known not in ("", disk):
            raise RaftDiskReplaced(sender=node, disk=disk, known=known or "another")
        if node in self._known:
            return True
        if node not in self._registering:
            self._registering.add(node)
            self._save(Register(node, disk), lambda: self._registered(node, disk))
        return False

    def disk_of(self, node: NodeId) -> str:
        """The disk by which `node` is known; empty before the first contact."""
        return self._known.get(node) or self._registered_as(node)

    def forget(self, lost: Collection[str]) -> list[NodeId]:
        """The cluster has decided that these disks are lost, so their members may return with others.

        Returns those members.
        """
        self._lost = frozenset(lost)
        forgotten = [node for node, disk in self._known.items() if disk in self._lost]
        for node in forgotten:
            log.warning(
                "disk %s of %s was declared lost; the next disk that it presents is accepted",
                *(self._known.pop(node), node),
            )
            self._save(Register(node, ""), lambda: None)
        return forgotten

    def follow(self, members: Collection[NodeId]) -> None:
        """Forgets members that have left. They never return under the same name."""
        for node in [node for node in self._known if node not in members]:
            del self._known[node]
            self._save(Register(node, ""), lambda: None)

    def _registered(self, node: NodeId, disk: str) -> None:
        self._registering.discard(node)
        self._known[node] = disk

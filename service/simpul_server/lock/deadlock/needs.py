"""The graph in which cycles are searched. It says what each wait and each owner needs. Pure, like `graph`.

A wait points to what it needs: another wait that must be granted, or an owner that must finish. An owner points to its
waits. If a wait needs everything ahead of it in a queue, it points to a helper node that represents all of that. The
number of edges therefore grows with the number of waits, and not with its square.
"""

from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from simpul_server.lock.deadlock.graph import SHARED, Hold, Reduction, Wait, WaitQueue, blocks_wait

Node = int
"""Number of a wait, an owner or a helper node."""


class Step(NamedTuple):
    """One edge of a cycle: a wait for a lock, and the hold or the earlier wait that blocks it."""

    lock: bytes
    wait: Wait
    blocker: Hold | Wait


class Needs:
    """The graph that is searched. `edges` lists for each node the nodes that it needs.

    Of the waits ahead of it in a queue, a wait needs only the first, the one directly ahead, and those that also wait
    for other locks. The others need nothing that the first does not need.
    """

    def __init__(self, reduction: Reduction) -> None:
        self._reduction = reduction
        self._stuck = reduction.stuck
        self.edges: list[list[Node]] = []
        self.waiter_of: dict[Node, bytes] = {}
        self.owner_of: dict[Node, bytes] = {}
        self._waits: dict[bytes, Node] = {}
        self._owners: dict[bytes, Node] = {}
        for owner in self._stuck:
            own = [waiter for waiter in reduction.waits_of[owner] if waiter not in reduction.granted]
            for waiter in own:
                self._waits[waiter] = self.add()
                self.waiter_of[self._waits[waiter]] = waiter
            self._owners[owner] = self.add(*(self._waits[waiter] for waiter in own))
            self.owner_of[self._owners[owner]] = owner
        for queue in reduction.graph.values():
            self._add_edges(queue)

    def add(self, *needed: Node) -> Node:
        """Add a node that needs these nodes."""
        self.edges.append(list(needed))
        return len(self.edges) - 1

    def is_helper(self, node: Node) -> bool:
        return node not in self.waiter_of and node not in self.owner_of

    def _add_edges(self, queue: WaitQueue) -> None:
        waits, owners, owners_but_readers = _Ahead(self), _Ahead(self), _Ahead(self)

        def is_ahead(entry: Hold | Wait) -> None:
            if entry.owner in self._stuck:
                owners.append(self._owners[entry.owner])
                if entry.mode != SHARED:
                    owners_but_readers.append(self._owners[entry.owner])

        for hold in queue.holds:
            is_ahead(hold)
        previous: Node | None = None
        for wait in queue.waits:
            if wait.waiter in self._reduction.granted:
                is_ahead(wait)
                continue
            node = self._waits[wait.waiter]
            # An owner does not block itself, and a reader does not block other readers.
            blocking = owners_but_readers if wait.mode == SHARED else owners
            self.edges[node] += (*blocking.all_but(self._owners[wait.owner]), *waits.all_but(node))
            if previous is None or self._waits_elsewhere(wait):
                is_ahead(wait)
                waits.append(node)
            if previous is not None:
                self.edges[node].append(previous)
            previous = node

    def _waits_elsewhere(self, wait: Wait) -> bool:
        reduction = self._reduction
        return len(reduction.waits_of[wait.owner]) > 1 or len(reduction.queues_of[wait.waiter]) > 1

    def steps(self, way: list[Node]) -> tuple[Step, ...]:
        """Convert a path without helper nodes to steps: each wait and what blocks it."""
        return tuple(self._step(node, needed) for node, needed in pairwise(way) if node in self.waiter_of)

    def _step(self, node: Node, needed: Node) -> Step:
        waiter, owner = self.waiter_of.get(needed), self.owner_of.get(needed)
        for lock, wait in self._reduction.queues_of[self.waiter_of[node]]:
            queue = self._reduction.graph[lock]
            for hold in queue.holds:
                if hold.owner == owner and blocks_wait(wait, hold):
                    return Step(lock, wait, hold)
            for other in queue.waits[: queue.waits.index(wait)]:
                if other.waiter == waiter or (other.owner == owner and blocks_wait(wait, other)):
                    return Step(lock, wait, other)
        raise AssertionError("a wait needs what blocks it")


class _Ahead:
    """Nodes that are ahead in one queue, in order, and helper nodes that each represent several of them."""

    def __init__(self, needs: Needs) -> None:
        self._needs = needs
        self._places: dict[Node, int] = {}
        self._nodes: list[Node] = []
        self._first: list[Node] = []
        """For each position, the helper node for all nodes up to it."""
        self._blocks: dict[tuple[int, int], Node] = {}

    def append(self, node: Node) -> None:
        """Add a node, unless it is already there."""
        if node not in self._places:
            self._places[node] = len(self._nodes)
            self._nodes.append(node)
            self._first.append(self._needs.add(*self._first[-1:], node))

    def all_but(self, node: Node) -> Iterator[Node]:
        """A few nodes that together represent all nodes except this one."""
        place = self._places.get(node, len(self._nodes))
        if place:
            yield self._first[place - 1]
        yield from self._between(place + 1, len(self._nodes))

    def _between(self, start: int, end: int) -> Iterator[Node]:
        """Blocks of 1, 2, 4 and so on nodes that together cover these positions."""
        size = 0
        while start < end:
            if start % 2:
                yield self._block(size, start)
                start += 1
            if end % 2:
                end -= 1
                yield self._block(size, end)
            start, end, size = start // 2, end // 2, size + 1

    def _block(self, size: int, number: int) -> Node:
        if not size:
            return self._nodes[number]
        if (size, number) not in self._blocks:
            halves = self._block(size - 1, 2 * number), self._block(size - 1, 2 * number + 1)
            self._blocks[size, number] = self._needs.add(*halves)
        return self._blocks[size, number]

"""One random graph, judged by the rules and by the oracle."""

from collections.abc import Sequence

from simpul_server.lock.deadlock.cycles import find
from simpul_server.lock.deadlock.graph import Hold, Reduction, Wait, WaitGraph, blocks_wait, is_plain, without
from simpul_server.lock.deadlock.needs import Step
from tests.server.lock.deadlock.oracle import never_finish, random_picture


def check(seed: int) -> int:
    """How many waits had to be ended. Raises AssertionError, naming the seed."""
    graph: WaitGraph = random_picture(seed)
    where = f"seed {seed}: {graph}"
    ended = 0
    while True:
        stuck = never_finish(graph)
        assert Reduction(graph).stuck == stuck, where
        assert not (stuck and is_plain(graph)), where
        found = find(graph, lambda _: True)
        assert bool(found) == bool(stuck), f"{where}: {found}"
        if not found:
            return ended
        for cycle in found:
            check_cycle(graph, cycle, stuck, where)
        cycle = found[0]
        assert cycle[0].wait.waiter == youngest_in_a_cycle(graph), f"{where}: {cycle}"
        graph = without(graph, {cycle[0].wait.waiter})
        ended += 1


def check_cycle(graph: WaitGraph, cycle: Sequence[Step], stuck: frozenset[bytes], where: str) -> None:
    """Each step is true of the graph, and leads to the next."""
    for step, following in zip(cycle, (*cycle[1:], cycle[0]), strict=True):
        context = f"{where}: {cycle}"
        line = graph[step.lock]
        assert step.wait in line.waits, context
        assert step.wait.owner in stuck, context
        assert step.blocker.owner == following.wait.owner, context
        if isinstance(step.blocker, Hold):
            assert step.blocker in line.holds, context
            assert blocks_wait(step.wait, step.blocker), context
        else:
            assert line.waits.index(step.blocker) < line.waits.index(step.wait), context


def youngest_in_a_cycle(graph: WaitGraph) -> bytes:
    """Find the victim independently of the rules: check for each stuck wait whether it leads back to itself, through
    its blockers and the waits ahead of it."""
    stuck, granted = Reduction(graph).stuck, Reduction(graph).granted
    waits = [(lock, wait) for lock, line in graph.items() for wait in line.waits if wait.waiter not in granted]

    def needs(waiter: bytes) -> set[bytes]:
        found: set[bytes] = set()
        for lock, wait in waits:
            if wait.waiter != waiter:
                continue
            line = graph[lock]
            ahead = line.waits[: line.waits.index(wait)]
            found |= {other.waiter for other in ahead if other.waiter not in granted}
            blockers: list[Hold | Wait] = [*line.holds, *ahead]
            owners = {one.owner for one in blockers if one.owner in stuck and blocks_wait(wait, one)}
            found |= {other.waiter for _, other in waits if other.owner in owners}
        return found

    def leads_back(waiter: bytes) -> bool:
        seen: set[bytes] = set()
        todo = needs(waiter)
        while todo:
            if waiter in todo:
                return True
            seen |= todo
            todo = set().union(*map(needs, todo)) - seen
        return False

    in_cycle = {wait.waiter for _, wait in waits if leads_back(wait.waiter)}
    youngest: dict[bytes, int] = {}
    for _, wait in waits:
        if wait.waiter in in_cycle:  # in several lines: the latest place counts
            youngest[wait.waiter] = max(wait.joined_us, youngest.get(wait.waiter, 0))
    return max(youngest, key=lambda waiter: youngest[waiter])

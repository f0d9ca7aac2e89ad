"""Limits what a fault or a lost response can excuse. An unlimited excuse would hide every violation beside it."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from tests.chaos.history import Event, Violation


class UnobservedDeliveries:
    """Assigns the deliveries that no client has received to consumes. Each can have taken only its `max` messages."""

    def __init__(self) -> None:
        self._assigned: Counter[str] = Counter()
        """By message."""
        self._taken: defaultdict[int, list[list[Event]]] = defaultdict(list)
        """By the id of a consume: its deliveries, each as the list of consumes that can have taken it."""

    def explain(self, message_id: str, count: int, consumes: list[Event]) -> bool:
        """Return whether these consumes can have taken the message `count` times, beside all that is assigned."""
        if count > 0 and not consumes:
            return False
        while self._assigned[message_id] < count:
            if not self._assign(consumes, set()):
                return False
            self._assigned[message_id] += 1
        return True

    def _assign(self, consumes: list[Event], visited: set[int]) -> bool:
        """Assign one delivery. If all its consumes are used up, move one of their deliveries to another consume."""
        unvisited = [consume for consume in consumes if id(consume) not in visited]
        visited.update(map(id, unvisited))
        for consume in unvisited:
            if len(self._taken[id(consume)]) < capacity(consume):
                self._taken[id(consume)].append(consumes)
                return True
        for consume in unvisited:
            taken = self._taken[id(consume)]
            for index, alternatives in enumerate(taken):
                if self._assign(alternatives, visited):
                    taken[index] = consumes
                    return True
        return False


def capacity(consume: Event) -> int:
    return int(consume.values.get("max", 1))


def before_first(faults: Iterable[Event], found: Iterable[Violation]) -> list[Violation]:
    """Return the violations that were complete before the first of these faults began. It cannot have caused them."""
    begins_ms = min((fault.invoked_ms for fault in faults), default=float("inf"))
    return [violation for violation in found if all(event.completed_ms < begins_ms for event in violation.events)]


def may_undo(loss: Event, write: Event) -> bool:
    """Return whether this loss of data can have undone an acknowledged write."""
    is_in_copy = loss.values.get("keeps_earlier_writes") and write.completed_ms < loss.invoked_ms
    return write.invoked_ms <= loss.completed_ms and not is_in_copy

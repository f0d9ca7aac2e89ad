"""Separates owners of the same name by client. Pure, like `graph`.

Clients choose the names of their owners. Two clients may choose the same name, by chance or to fake a deadlock. So a
wait belongs to its owner together with the client whose API key sent it. For a hold, only the owner's name is known. It
is assigned to the client that waits under this name and may use the lock. If several clients match, it is assigned to
none.
"""

from collections.abc import Callable, Collection, Mapping
from typing import Any, TypeVar

from simpul_server.lock.deadlock.graph import Hold, Wait, WaitGraph
from simpul_server.lock.deadlock.needs import Step
from simpul_server.lock.deadlock.wait_reports import ReportedWait

Entry = TypeVar("Entry", Hold, Wait)

_CLIENT_MARK = b"\1"
"""Separates owner and client. No name contains it."""


def with_clients(
    graph: WaitGraph, names: Mapping[bytes, str], waits_of: Callable[[bytes], Collection[ReportedWait]]
) -> WaitGraph:
    """The graph in which owners of the same name but different clients are different owners.

    `names` maps the key of a lock to its resource. `waits_of` returns the reported waits of an owner. A wait that was
    not reported counts as one without an API key.
    """

    def of_hold(hold: Hold, resource: bytes) -> Hold:
        clients = {wait.client for wait in waits_of(hold.owner) if resource.startswith(wait.may_use)}
        return _of(hold, clients.pop() if len(clients) == 1 else "")

    def of_wait(wait: Wait) -> Wait:
        return _of(
            wait, next((reported.client for reported in waits_of(wait.owner) if reported.waiter == wait.waiter), "")
        )

    return {
        lock: queue._replace(
            holds=tuple(of_hold(hold, names[lock].encode()) for hold in queue.holds),
            waits=tuple(map(of_wait, queue.waits)),
        )
        for lock, queue in graph.items()
    }


def without_clients(cycle: tuple[Step, ...]) -> tuple[Step, ...]:
    """The cycle with the original names of the owners."""
    return tuple(Step(step.lock, _as_named(step.wait), _as_named(step.blocker)) for step in cycle)


def _of(entry: Entry, client: str) -> Entry:
    return entry._replace(owner=entry.owner + _CLIENT_MARK + client.encode()) if client else entry


def _as_named(entry: Any) -> Any:
    return entry._replace(owner=entry.owner.partition(_CLIENT_MARK)[0])

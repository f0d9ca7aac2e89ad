"""Compares a running Redis primary with those that the log has accepted."""

from collections.abc import Iterable

from simpul_server.decisions.replicated.commands import AcceptedPrimary
from simpul_server.store.connection.incarnation import Incarnation


def as_accepted(incarnation: Incarnation) -> AcceptedPrimary:
    """The form in which the log names an accepted primary."""
    return AcceptedPrimary(incarnation.run_id, incarnation.replication_id)


def is_accepted_primary(incarnation: Incarnation, primaries: Iterable[AcceptedPrimary]) -> bool:
    return any(incarnation.is_same(primary.run_id, primary.replication_id) for primary in primaries)

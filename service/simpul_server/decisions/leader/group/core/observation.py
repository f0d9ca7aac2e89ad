"""What the leader sees of a group's servers at one moment, and the questions that several rules ask of that."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from simpul_server.decisions.leader.group.core.eligibility import has_own_data
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import ServerView

GRACE_S = 30.0
"""How long the leader waits for absent servers, once those that respond are enough. A new leader begins anew."""


class Observation(NamedTuple):
    """What the leader knows besides the log."""

    addresses: tuple[str, ...]
    """All servers."""
    views: tuple[ServerView, ...]
    """Those that respond, and are not loading."""
    has_used_primary: bool = True
    """Whether this node has worked with an accepted primary since it started. Otherwise, its log may be a backup."""
    unlisted_addresses: tuple[str, ...] = ()
    """Those of `addresses` that only the log has. Each may be the former name of a server in REDIS_URL."""
    is_grace_over: bool = False
    """Whether the same processes have responded for GRACE_S."""


def absent_of(observed: Observation, addresses: Collection[str]) -> set[str]:
    return set(addresses) - {view.address for view in observed.views}


def with_current_data(observed: Observation, state: State) -> list[ServerView]:
    return [view for view in with_own_data(observed.views, state) if view.progress.generation >= state.generation]


def with_own_data(views: Iterable[ServerView], state: State) -> list[ServerView]:
    return [view for view in views if has_own_data(view, state)]


def compatibility_rank(view: ServerView, observed: Observation) -> tuple[int, tuple[int, ...]]:
    """Lowest for the server whose full copy the most others can load. The oldest format breaks a tie, for the sake of
    the absent ones."""
    return sum(not other.can_load_copy_of(view) for other in observed.views), view.copy_format


def without_former_names(observed: Observation) -> Observation:
    """Leaves out each unlisted address that leads to a server of REDIS_URL. It may be a sibling of the server that had
    the address, so it does not show that the old primary is back."""
    listed_run_ids = {view.run_id for view in observed.views if view.address not in observed.unlisted_addresses}
    former_names = {
        view.address
        for view in observed.views
        if view.address in observed.unlisted_addresses and view.run_id in listed_run_ids
    }
    return observed._replace(
        addresses=tuple(address for address in observed.addresses if address not in former_names),
        views=tuple(view for view in observed.views if view.address not in former_names),
    )


def duplicates_in(observed: Observation) -> list[ServerView]:
    """The views of processes that have also responded at an earlier address of REDIS_URL."""
    listed = [view for view in observed.views if view.address not in observed.unlisted_addresses]
    run_ids = [view.run_id for view in listed]
    return [view for position, view in enumerate(listed) if view.run_id in run_ids[:position]]


def ambiguous_addresses(observed: Observation) -> set[str]:
    """The addresses of REDIS_URL that lead to the same process as another. Each may be that of a missing server."""
    run_ids = {view.run_id for view in duplicates_in(observed)}
    return {view.address for view in observed.views if view.run_id in run_ids} - set(observed.unlisted_addresses)

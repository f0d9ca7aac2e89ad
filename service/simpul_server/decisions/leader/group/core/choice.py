"""Chooses the primary: an eligible server, or else the best copy once no better one can come back."""

from collections.abc import Iterable

from simpul_server.decisions.leader.group.core.best_copy import (
    awaited_servers,
    best_copy,
    with_earlier_unconfirmed_writes,
    with_unconfirmed_writes,
)
from simpul_server.decisions.leader.group.core.disks import saved_generation
from simpul_server.decisions.leader.group.core.eligibility import (
    is_eligible,
    is_log_outdated,
    minimum_of,
)
from simpul_server.decisions.leader.group.core.first_primary import first_primary
from simpul_server.decisions.leader.group.core.no_choice import (
    ACCEPT_LOSS_ADVICE,
    NoChoice,
    comma_separated,
    require_no_other_owner,
)
from simpul_server.decisions.leader.group.core.observation import (
    Observation,
    absent_of,
    compatibility_rank,
    duplicates_in,
    with_current_data,
    with_own_data,
)
from simpul_server.decisions.replicated.commands import Choice, ChoosePrimary
from simpul_server.decisions.replicated.rules.generations import SKIPPED_TO_MAX
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import Progress, ServerView

_SKIPPED_GENERATIONS = 100
"""The log and the other volumes may all be from a backup, and an absent server may have later generations. Unless the
new one is above them, that server would look like a replica that lags, and be overwritten."""


def next_primary(observed: Observation, state: State) -> ServerView:
    """The server that becomes the primary, if there is none or the chosen one is lost. Raises NoChoice."""
    view = best_server(observed, state)
    if view.is_backup:
        raise NoChoice(f"the best copy has replica-priority 0. To use it: `simpul redis failover {view.address}`")
    return view


def best_server(observed: Observation, state: State) -> ServerView:
    """Like `next_primary`, but the result may be a backup, which only an operator may promote."""
    if state.group is None or not state.generation:
        return first_primary(observed, state, least_generation=state.highest_generation)
    if state.is_promoting and state.group.choice.accepts_loss:
        raise NoChoice(
            f"the server that an operator chose was lost before it could serve. Bring it back. {ACCEPT_LOSS_ADVICE}"
        )
    if _has_never_had_data(observed, state):
        return first_primary(observed, state, least_generation=0)
    view = best_eligible(observed, state) or best_copy(observed, state)
    require_no_other_owner([view], state)
    if len({other.run_id for other in observed.views}) <= minimum_of(state):
        # A failover would restore no writes, and the next server that responds may have a better copy.
        absent = comma_separated(absent_of(observed, observed.addresses))
        raise NoChoice(f"{view.address} would have too few replicas to accept writes. Bring back one of {absent}")
    return view


def _has_never_had_data(observed: Observation, state: State) -> bool:
    """Whether the primary was lost before it had written the very first fence.

    Empty servers do not prove that, because they may all have started without their volumes. A member of the in-sync
    set that has kept running does, and so does an earlier choice that it has led to.
    """
    assert state.group is not None  # noqa: S101 - otherwise it is the first start
    if saved_generation(state) or absent_of(observed, observed.addresses) or with_own_data(observed.views, state):
        return False
    members = {member.run_id for in_sync in state.in_sync for member in in_sync.replicas}
    has_witness = any(view.run_id in members and view.persistence.is_current for view in observed.views)
    return has_witness or (state.is_promoting and state.group.choice.progress == Progress())


def command_for(view: ServerView, observed: Observation, state: State, *, accepts_loss: bool = False) -> ChoosePrimary:
    """The decision that makes this server the primary. It has no effect if the log changes before it is applied."""
    is_complete = view in eligible_servers(observed, state)
    # The next generation must be above that of the data which is kept, and of all data that an operator gives up.
    kept_or_given_up = with_own_data(observed.views if accepts_loss else [view], state)
    highest_generation = max((other.progress.generation for other in kept_or_given_up), default=0)
    unconfirmed_at = with_earlier_unconfirmed_writes(state)
    if not (is_complete or accepts_loss) and (awaited := awaited_servers(observed, state)):  # the grace period is over
        highest_generation = min(highest_generation + _SKIPPED_GENERATIONS, SKIPPED_TO_MAX - 1)
        unconfirmed_at |= with_unconfirmed_writes(awaited, observed, state)
    # A log from a backup may call a server complete, although a copy that is missing now has later writes.
    may_miss_writes = not is_complete or (not observed.has_used_primary and _count_missing_copies(observed, state) > 0)
    if is_complete and may_miss_writes:
        unconfirmed_at |= with_unconfirmed_writes(absent_of(observed, observed.addresses), observed, state)
    choice = Choice(
        view.address,
        view.run_id,
        view.replication_id,
        view.progress,
        is_complete,
        accepts_loss,
        unconfirmed_at=tuple(sorted(unconfirmed_at)),
    )
    return ChoosePrimary(
        state.generation,
        state.in_sync_index,
        choice,
        was_replica=not view.is_primary,
        highest_generation=highest_generation,
        may_miss_writes=may_miss_writes,
    )


# An eligible server


def eligible_servers(observed: Observation, state: State) -> list[ServerView]:
    if is_log_outdated(observed.views, state):
        return []
    eligible = [view for view in observed.views if is_eligible(view, state)]
    return eligible if observed.has_used_primary else _confirmed_by_data(eligible, observed, state)


def _confirmed_by_data(eligible: list[ServerView], observed: Observation, state: State) -> list[ServerView]:
    """Those of `eligible` whose data confirms what the log says of them.

    The log may be from a backup, and name a replica that has left the set since. So that replica must also have the
    best copy. Each acknowledged write is on the primary and on the minimum of replicas. So if at most that minimum of
    servers is absent or outdated, one of the rest has the last write.
    """
    if _count_missing_copies(observed, state) > minimum_of(state):
        return []
    current = with_current_data(observed, state)
    return [view for view in eligible if all(view.progress >= other.progress for other in current)]


def _count_missing_copies(observed: Observation, state: State) -> int:
    """How many servers are absent, have no data of the log's generation, or have an address that leads to a sibling.

    A volume from earlier in the same generation looks like a replica that lags, and so is not counted.
    """
    return len(observed.addresses) - len(with_current_data(observed, state)) + len(duplicates_in(observed))


def best_eligible(observed: Observation, state: State) -> ServerView | None:
    return best_of(eligible_servers(observed, state), observed)


def best_of(eligible: Iterable[ServerView], observed: Observation) -> ServerView | None:
    """Among servers with a working append-only file, one whose full copy the others can load comes first. Then comes
    the highest offset, because a server that is ahead of the new primary needs such a copy."""
    return min(
        eligible,
        key=lambda view: (
            view.is_backup,
            view.has_disk_failed,
            not view.persistence.has_file,
            compatibility_rank(view, observed),
            -view.offset,
            view.address,
        ),
        default=None,
    )

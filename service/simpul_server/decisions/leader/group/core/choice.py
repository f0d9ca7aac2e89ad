"""Chooses the primary: an eligible server, or else the best copy once no better one can come back.

Usually a complete replica is still running, and `best_eligible` returns it. After a power cut, every server has a new
run id, so none is eligible. Each has loaded some state from its disk, and the *best copy* is the one with the most
progress. A silent server may have more, so the leader then waits for it.
"""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from simpul_server.decisions.leader.group.core.eligibility import (
    has_own_data,
    is_eligible,
    is_log_outdated,
    is_newer_than_log,
    is_owned_by_another,
    is_self_appointed,
    minimum_of,
)
from simpul_server.decisions.replicated.commands import Choice, ChoosePrimary
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import START_OPTION, UNASSIGNED, ServerView

_OVERRIDE = "Or choose a server, and lose what only the others have: `simpul redis failover ADDRESS --accept-loss`"


class NoChoice(Exception):
    """No server can be promoted without a risk. The message says what is missing, and what to do."""


class OwnedByAnother(NoChoice):
    def __init__(self, view: ServerView) -> None:
        super().__init__(
            f"{view.address} belongs to the cluster {view.owner}, so no role is changed. Correct REDIS_URL. If that "
            f"cluster is permanently lost, take it over: `simpul adopt {view.owner} --quarantine-ms N`"
        )
        self.owner = view.owner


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


def next_primary(observed: Observation, state: State) -> ServerView:
    """The server that becomes the primary, if there is none or the chosen one is lost. Raises NoChoice."""
    view = best_server(observed, state)
    if view.is_backup:
        raise NoChoice(f"the best copy has replica-priority 0. To use it: `simpul redis failover {view.address}`")
    return view


def best_server(observed: Observation, state: State) -> ServerView:
    """Like `next_primary`, but the result may be a backup, which only an operator may promote."""
    if state.group is None or not state.generation:
        return _first_primary(observed, state)
    if state.is_promoting and state.group.choice.accepts_loss:
        raise NoChoice(f"the server that an operator chose was lost before it could serve. Bring it back. {_OVERRIDE}")
    view = best_eligible(observed, state) or _best_copy(observed, state)
    require_no_other_owner([view], state)
    if len({other.run_id for other in observed.views}) <= minimum_of(state):
        # A failover would restore no writes, and the next server that responds may have a better copy.
        absent = _listed(_absent(observed, observed.addresses))
        raise NoChoice(f"{view.address} would have too few replicas to accept writes. Bring back one of {absent}")
    return view


def command_for(view: ServerView, observed: Observation, state: State, *, accepts_loss: bool = False) -> ChoosePrimary:
    """The decision that makes this server the primary. It has no effect if the log changes before it is applied."""
    is_complete = view in eligible_servers(observed, state)
    choice = Choice(view.address, view.run_id, view.replication_id, view.progress, is_complete, accepts_loss)
    # The next generation must be above that of the data which is kept, and of all data that an operator gives up.
    kept_or_given_up = _with_own_data(observed.views if accepts_loss else [view], state)
    highest_generation = max((other.progress.generation for other in kept_or_given_up), default=0)
    # A log from a backup may call a server complete, although a copy that is missing now has later writes.
    may_miss_writes = not is_complete or (not observed.has_used_primary and _count_missing_copies(observed, state) > 0)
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
    current = _with_current_data(observed, state)
    return [view for view in eligible if all(view.progress >= other.progress for other in current)]


def _count_missing_copies(observed: Observation, state: State) -> int:
    """How many servers are absent, have no data of the log's generation, or have an address that leads to a sibling.

    A volume from earlier in the same generation looks like a replica that lags, and so is not counted.
    """
    return len(observed.addresses) - len(_with_current_data(observed, state)) + len(_duplicates(observed))


def _with_current_data(observed: Observation, state: State) -> list[ServerView]:
    return [view for view in _with_own_data(observed.views, state) if view.progress.generation >= state.generation]


def _with_own_data(views: Iterable[ServerView], state: State) -> list[ServerView]:
    return [view for view in views if has_own_data(view, state)]


def best_eligible(observed: Observation, state: State) -> ServerView | None:
    return best_of(eligible_servers(observed, state))


def best_of(eligible: Iterable[ServerView]) -> ServerView | None:
    """The oldest release comes first, because every other server can load its full copy. Then comes the highest
    offset, because a server that is ahead of the new primary needs such a copy."""
    return min(
        eligible,
        key=lambda view: (view.is_backup, view.has_disk_failed, view.release, -view.offset, view.address),
        default=None,
    )


# Nobody is eligible


def _best_copy(observed: Observation, state: State) -> ServerView:
    """All that were eligible have restarted or are silent. A silent one may have writes that no other server has.
    So may a replica that was joining the set, because writes waited for it."""
    observed = _without_former_names(observed)
    own = _with_own_data(observed.views, state)
    if all(is_owned_by_another(view, state) for view in own):
        require_no_other_owner(observed.views, state)  # as after a restore of that cluster's backup
    current = {view.address for view in _with_current_data(observed, state)}
    former = _formerly_eligible(observed, state)
    joining = {replica.address for in_sync in state.in_sync for replica in in_sync.replicas} & set(observed.addresses)
    # Unless a formerly eligible server is known to be back with current data, any server may have the best copy.
    needed = (former | joining) if former & current else observed.addresses
    if absent := _absent(observed, needed):
        raise NoChoice(
            f"no server that responds is known to have all acknowledged writes. Bring back {_listed(absent)}. "
            f"{_OVERRIDE}"
        )
    _require_distinct_servers(observed)
    _require_kept_data(observed, state, former, current)
    # If a server is still at the log's generation and another is beyond it, each may have writes that the other lacks.
    if is_log_outdated(own, state) and any(view.progress.generation == state.generation for view in own):
        raise NoChoice(
            f"the Raft log is older than some data, so the copies may have diverged: {describe_progress(own)}. "
            f"Restore the latest folders of the nodes. {_OVERRIDE}"
        )
    best = max(
        own,
        key=lambda view: (
            view.progress,
            not is_self_appointed(view, state),
            not view.is_backup,
            view.address in former,
        ),
    )
    if is_self_appointed(best, state) and not is_newer_than_log(best, state):
        raise NoChoice(f"{best.address} has the best copy, but started as a primary. Restart it with {START_OPTION}")
    return best


def _without_former_names(observed: Observation) -> Observation:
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


def _require_distinct_servers(observed: Observation) -> None:
    """A name can lead to a sibling that has got the IP address of a dead server, which then seems to be back."""
    if duplicates := _duplicates(observed):
        addresses = _listed(view.address for view in observed.views if view.run_id == duplicates[0].run_id)
        raise NoChoice(
            f"{addresses} lead to the same server, so another one may be missing. Start it, or correct its name in "
            f"DNS or in REDIS_URL. {_OVERRIDE}"
        )


def _duplicates(observed: Observation) -> list[ServerView]:
    """The views of processes that have also responded at an earlier address of REDIS_URL."""
    listed = [view for view in observed.views if view.address not in observed.unlisted_addresses]
    run_ids = [view.run_id for view in listed]
    return [view for position, view in enumerate(listed) if view.run_id in run_ids[:position]]


def ambiguous_addresses(observed: Observation) -> set[str]:
    """The addresses of REDIS_URL that lead to the same process as another. Each may be that of a missing server."""
    run_ids = {view.run_id for view in _duplicates(observed)}
    return {view.address for view in observed.views if view.run_id in run_ids} - set(observed.unlisted_addresses)


def _formerly_eligible(observed: Observation, state: State) -> set[str]:
    """Their addresses; empty if those are not known for certain.

    The log has no address of the old primary during a promotion, and a replica may announce another address than
    REDIS_URL has. An eligible server that was passed over shows that the log may be outdated.
    """
    if state.group is None or state.is_promoting:
        return set()
    if is_log_outdated(observed.views, state) or any(is_eligible(view, state) for view in observed.views):
        return set()
    addresses = {state.group.choice.address, *_complete_addresses(state)}
    return addresses if addresses.issubset(observed.addresses) else set()


def _complete_addresses(state: State) -> set[str]:
    """The addresses that the complete replicas announce."""
    return {replica.address for in_sync in state.in_sync for replica in in_sync.replicas if replica.is_complete}


def _require_kept_data(observed: Observation, state: State, former: set[str], current: set[str]) -> None:
    """Raises NoChoice unless a server that was eligible is sure to have come back with its volume.

    Suppose that the eligible servers start with empty volumes by mistake. An outdated replica would have the best copy,
    and promoting it would lose writes that the right volumes still have.

    `current` are the addresses with data of the log's generation, and `former` is from `_formerly_eligible`. If
    `former` is not known, counting is enough: if fewer servers are outdated than were eligible, an eligible one is
    current.
    """
    assert state.group is not None  # noqa: S101 - otherwise it is the first start
    choice, candidates = state.group.choice, former or set(observed.addresses)
    own = {view.address: view for view in _with_own_data(observed.views, state)}
    # A complete replica at another address may be no server of the group, such as one that serves backups.
    eligible_count = min(1 + len(_complete_addresses(state) & candidates), len(candidates))
    is_one_current = len(candidates - current) < eligible_count
    generation_at_choice, _ = choice.progress
    least_generation = generation_at_choice if state.is_promoting else state.generation
    has_chosen_kept_data = choice.address in own and own[choice.address].progress.generation >= least_generation
    if not (is_one_current or has_chosen_kept_data):
        raise NoChoice(
            f"{_listed(candidates - current)} came back without the latest generation, {least_generation}, so "
            f"acknowledged writes may be missing: {describe_progress(observed.views)}. If a volume is empty or old, "
            f"restore it. {_OVERRIDE}"
        )


# The first start


def _first_primary(observed: Observation, state: State) -> ServerView:
    """The log knows nothing about these servers, so it chooses only if that overwrites nothing."""
    require_no_other_owner(observed.views, state)
    if absent := _absent(observed, observed.addresses):
        raise NoChoice(f"the first primary is chosen when all servers respond. Start {_listed(absent)}. {_OVERRIDE}")
    _require_distinct_servers(observed)
    filled = [view for view in observed.views if view.has_keys]
    candidates = sorted(filled or observed.views, key=lambda view: (view.is_backup, _first_rank(view), view.address))
    view = next((view for view in candidates if all(_is_copy_of(other, view, state) for other in filled)), None)
    if view is None:
        raise NoChoice(
            f"several servers have data of their own: {describe_progress(filled)}. Empty all but one. {_OVERRIDE}"
        )
    if view.follows not in ("", UNASSIGNED):
        raise NoChoice(
            f"{view.address} replicates {view.follows}. Add that server to REDIS_URL, or restart {view.address} with "
            f"{START_OPTION}"
        )
    generation = state.highest_generation
    if generation and not (has_own_data(view, state) and view.progress.generation >= generation):
        raise NoChoice(
            f"no server has the data of generation {generation}: {describe_progress(observed.views)}. Correct "
            f"REDIS_URL, or restore the volume. {_OVERRIDE}"
        )
    return view


def require_no_other_owner(views: Iterable[ServerView], state: State) -> None:
    for view in views:
        if is_owned_by_another(view, state):
            raise OwnedByAnother(view)


def _first_rank(view: ServerView) -> int:
    """The order of preference, lowest first: a primary that is in use, an unassigned server, an empty primary without
    replicas, and a replica. The empty primary comes late because it lacks START_OPTION."""
    if view.is_primary:
        return 0 if view.active_replicas or view.has_keys else 2
    return 1 if view.is_unassigned else 3


def _is_copy_of(view: ServerView, source: ServerView, state: State) -> bool:
    """Whether `view` may be overwritten from `source`: that is the same process, or this cluster's accepted primary, or
    the primary from which `view` has replicated all its data."""
    if view.run_id == source.run_id:
        return True
    if not source.is_primary:
        return False
    is_accepted = any(primary.run_id == source.run_id for primary in state.primaries) and is_eligible(source, state)
    if is_accepted and view.cluster_id == state.cluster_id and not is_newer_than_log(view, state):
        return True
    return not view.is_primary and view.replication_id in source.replication_ids and view.offset <= source.offset


# Texts


def describe_progress(views: Iterable[ServerView]) -> str:
    return "; ".join(f"{view.address} has {_describe_data(view)}" for view in views)


def _describe_data(view: ServerView) -> str:
    if view.cluster_id:
        return str(view.progress)
    return "other keys" if view.has_keys else "no data"


def _absent(observed: Observation, addresses: Collection[str]) -> set[str]:
    return set(addresses) - {view.address for view in observed.views}


def _listed(addresses: Iterable[str]) -> str:
    return ", ".join(sorted(addresses))

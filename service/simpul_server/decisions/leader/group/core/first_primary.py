"""Chooses the primary of servers that the log knows nothing about."""

from simpul_server.decisions.leader.group.core.eligibility import (
    has_own_data,
    is_eligible,
    is_newer_than_log,
)
from simpul_server.decisions.leader.group.core.no_choice import (
    ACCEPT_LOSS_ADVICE,
    NoChoice,
    comma_separated,
    describe_progress,
    require_distinct_servers,
    require_no_other_owner,
)
from simpul_server.decisions.leader.group.core.observation import Observation, absent_of, compatibility_rank
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import START_OPTION, UNASSIGNED, ServerView


def first_primary(observed: Observation, state: State, *, least_generation: int) -> ServerView:
    """The log knows nothing about these servers, so it chooses only if that overwrites nothing. `least_generation`: the
    one that the data must have, if the cluster has had data. Raises NoChoice."""
    require_no_other_owner(observed.views, state)
    if absent := absent_of(observed, observed.addresses):
        raise NoChoice(
            "the first primary is chosen when all servers respond. "
            f"Start {comma_separated(absent)}. {ACCEPT_LOSS_ADVICE}"
        )
    require_distinct_servers(observed)
    filled = [view for view in observed.views if view.has_keys]
    candidates = sorted(filled or observed.views, key=lambda view: _rank(view, observed))
    if view := _best_copy_of_adopted_group(candidates, state):
        return view
    view = next((view for view in candidates if all(_is_copy_of(other, view, state) for other in filled)), None)
    if view is None:
        raise NoChoice(
            f"several servers have data of their own: {describe_progress(filled)}. "
            f"Empty all but one. {ACCEPT_LOSS_ADVICE}"
        )
    if view.follows not in ("", UNASSIGNED):
        raise NoChoice(
            f"{view.address} replicates {view.follows}. Add that server to REDIS_URL, or restart {view.address} with "
            f"{START_OPTION}"
        )
    if least_generation and not (has_own_data(view, state) and view.progress.generation >= least_generation):
        raise NoChoice(
            f"no server has the data of generation {least_generation}: {describe_progress(observed.views)}. Correct "
            f"REDIS_URL, or restore the volume. {ACCEPT_LOSS_ADVICE}"
        )
    return view


def _best_copy_of_adopted_group(candidates: list[ServerView], state: State) -> ServerView | None:
    """If the data is that of an adopted cluster which managed these servers, its rounds show the best copy."""
    is_adopted_group = all(view.cluster_id in state.adopted and view.owner == view.cluster_id for view in candidates)
    if not is_adopted_group or len({view.cluster_id for view in candidates}) > 1:
        return None
    best = max(candidates, key=lambda view: view.progress)
    return best if best.progress.generation >= state.highest_generation else None


def _rank(view: ServerView, observed: Observation) -> tuple[object, ...]:
    return view.is_backup, _rank_of_role(view), compatibility_rank(view, observed), view.address


def _rank_of_role(view: ServerView) -> int:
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

"""Chooses the primary if no server is eligible, as after a power cut.

Every server then has a new run id, and has loaded some state from its disk. The *best copy* is the one with the most
progress. A silent server may have more, so the leader waits for it.
"""

from simpul_server.decisions.leader.group.core.eligibility import (
    is_eligible,
    is_log_outdated,
    is_newer_than_log,
    is_owned_by_another,
    is_self_appointed,
)
from simpul_server.decisions.leader.group.core.no_choice import (
    OVERRIDE,
    NoChoice,
    describe_progress,
    listed,
    require_distinct_servers,
    require_no_other_owner,
)
from simpul_server.decisions.leader.group.core.observation import (
    Observation,
    absent_of,
    with_current_data,
    with_own_data,
    without_former_names,
)
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import START_OPTION, ServerView


def best_copy(observed: Observation, state: State) -> ServerView:
    """All that were eligible have restarted or are silent. A silent one may have writes that no other server has.
    So may a replica that was joining the set, because writes waited for it."""
    observed = without_former_names(observed)
    own = with_own_data(observed.views, state)
    if all(is_owned_by_another(view, state) for view in own):
        require_no_other_owner(observed.views, state)  # as after a restore of that cluster's backup
    current = {view.address for view in with_current_data(observed, state)}
    former = _formerly_eligible(observed, state)
    joining = {replica.address for in_sync in state.in_sync for replica in in_sync.replicas} & set(observed.addresses)
    # Unless a formerly eligible server is known to be back with current data, any server may have the best copy.
    needed = (former | joining) if former & current else observed.addresses
    if absent := absent_of(observed, needed):
        raise NoChoice(
            f"no server that responds is known to have all acknowledged writes. Bring back {listed(absent)}. {OVERRIDE}"
        )
    require_distinct_servers(observed)
    _require_kept_data(observed, state, former, current)
    # If a server is still at the log's generation and another is beyond it, each may have writes that the other lacks.
    if is_log_outdated(own, state) and any(view.progress.generation == state.generation for view in own):
        raise NoChoice(
            f"the Raft log is older than some data, so the copies may have diverged: {describe_progress(own)}. "
            f"Restore the latest folders of the nodes. {OVERRIDE}"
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
    own = {view.address: view for view in with_own_data(observed.views, state)}
    # A complete replica at another address may be no server of the group, such as one that serves backups.
    eligible_count = min(1 + len(_complete_addresses(state) & candidates), len(candidates))
    is_one_current = len(candidates - current) < eligible_count
    generation_at_choice, _ = choice.progress
    least_generation = generation_at_choice if state.is_promoting else state.generation
    has_chosen_kept_data = choice.address in own and own[choice.address].progress.generation >= least_generation
    if not (is_one_current or has_chosen_kept_data):
        raise NoChoice(
            f"{listed(candidates - current)} came back without the latest generation, {least_generation}, so "
            f"acknowledged writes may be missing: {describe_progress(observed.views)}. If a volume is empty or old, "
            f"restore it. {OVERRIDE}"
        )

"""The role changes that make the servers agree with the committed choice.

1. The old primary and its eligible replicas become unassigned, so that none gets ahead of the chosen server.
2. The chosen server becomes unassigned. From then on its data cannot change, and the old primary can acknowledge
   nothing, because the frozen in-sync set still has the chosen server.
3. It is promoted, if it still has the data for which it was chosen.
4. It is checked once more, and only then are the other servers pointed at it. That can erase them.

Each step follows from the log and the servers alone, so any leader can continue the work.
"""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from simpul_server.decisions.leader.group.core.disks import counted_members
from simpul_server.decisions.leader.group.core.eligibility import (
    has_own_data,
    is_eligible,
    is_log_outdated,
    is_newer_than_log,
    is_owned_by_another,
    is_self_appointed,
)
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import START_OPTION, UNASSIGNED, ServerView

UNCONFIRMED_ROUNDS_MAX = 1000
"""How far an old primary can get ahead before the nodes stop writing to it. A larger lead suggests that the other
volumes are snapshots."""
_KEEP_OR_EMPTY = "copy its files, and then restart it with an empty folder"


class RoleChange(NamedTuple):
    server: ServerView
    follows: str
    """The address that it is to replicate; empty for a promotion."""


def next_changes(views: Collection[ServerView], state: State, paused: Collection[str] = ()) -> list[RoleChange]:
    """The changes of the first unfinished step. `views` are of the servers that respond, and are not loading.
    `paused` has the addresses of the replicas that must not ask for a full copy now.

    The role of the chosen server shows how far the work has come, so steps 2 to 4 are tested in reverse.
    """
    chosen = chosen_view(views, state)
    if chosen is None or has_changed_since_choice(chosen, state):
        return []
    if is_owned_by_another(chosen, state) or is_log_outdated(views, state) or is_overtaken(chosen, views, state):
        return []
    others = [view for view in views if view.run_id != chosen.run_id]
    eligible = (view for view in others if is_eligible(view, state))
    still_assigned = [view for view in eligible if view.follows not in (UNASSIGNED, chosen.address)]
    is_detached = chosen.is_primary or chosen.is_unassigned
    if still_assigned and (not is_detached or _may_be_overtaken(chosen, state)):  # step 1
        return [RoleChange(view, UNASSIGNED) for view in still_assigned]
    if chosen.is_primary:  # step 4
        return list(_changes_of_replicas(others, chosen, state, paused))
    if chosen.is_unassigned:  # step 3
        return [RoleChange(chosen, "")]
    return [RoleChange(chosen, UNASSIGNED)]  # step 2


def _changes_of_replicas(
    replicas: Collection[ServerView], primary: ServerView, state: State, paused: Collection[str]
) -> Iterator[RoleChange]:
    for view in replicas:
        is_following = view.follows == primary.address
        if view.address in paused:
            if is_following and not view.is_linked:
                yield RoleChange(view, UNASSIGNED)
        elif not (is_following or why_unused(view, primary, state) or _is_still_counted(view, primary, state)):
            yield RoleChange(view, primary.address)


def _is_still_counted(view: ServerView, primary: ServerView, state: State) -> bool:
    """Whether nodes would count its confirmations, as after a quick restart. It must first leave the in-sync set,
    because it confirms writes after a full copy, before its disk has them."""
    in_sync = state.in_sync_of(primary.run_id)
    is_set_in_use = in_sync is not None and in_sync.replication_id == primary.replication_id
    return is_set_in_use and any(member.address == view.address for member in counted_members(state))


def chosen_view(views: Collection[ServerView], state: State) -> ServerView | None:
    """The chosen process, if it responds at the chosen address."""
    if state.group is None:
        return None
    choice = state.group.choice
    return next((view for view in views if (view.address, view.run_id) == (choice.address, choice.run_id)), None)


def chosen_run_id(state: State) -> str:
    """The run id of the chosen process; empty before the first choice."""
    return state.group.choice.run_id if state.group else ""


def has_changed_since_choice(chosen: ServerView, state: State) -> bool:
    """Whether the chosen process no longer has the data for which it was chosen.

    A replica can begin a full copy at any moment, and empties itself for it. If it then fails to load the copy, as
    from a later release of Redis, only its data shows that. Promoting it would erase all other servers.
    """
    assert state.group is not None  # noqa: S101 - a server was chosen
    choice = state.group.choice
    if chosen.is_primary:
        # A primary's replication id can change when its first replica connects, so only its progress is compared. Once
        # a generation has accepted it, the checks of the fences notice a loss instead.
        return state.is_promoting and chosen.progress < choice.progress
    return chosen.is_loading or choice.replication_id not in chosen.replication_ids or chosen.progress < choice.progress


def is_overtaken(chosen: ServerView, views: Collection[ServerView], state: State) -> bool:
    """Whether an eligible server has got later writes than the best copy, since that was chosen."""
    eligible = (view for view in views if is_eligible(view, state))
    return _may_be_overtaken(chosen, state) and any(view.progress > chosen.progress for view in eligible)


def _may_be_overtaken(chosen: ServerView, state: State) -> bool:
    """Writes do not wait for a best copy that is outside the in-sync set. So an old primary that the leader does not
    reach can acknowledge further ones, until a member is unassigned."""
    assert state.group is not None  # noqa: S101 - a server was chosen
    choice = state.group.choice
    return state.is_promoting and not (choice.is_complete or choice.accepts_loss or is_eligible(chosen, state))


def why_unused(view: ServerView, primary: ServerView, state: State) -> str:
    """Why a server must not be pointed at the primary, and what to do; empty if it may.

    Either its data must be kept, or it may lack START_OPTION, and would come back as a primary after a restart.
    """
    if reason := why_kept(view, primary, state):
        return reason
    if is_self_appointed(view, state):
        return f"it is a primary that the cluster has not chosen. Restart it with {START_OPTION} on its command line"
    return ""


def why_kept(view: ServerView, primary: ServerView, state: State) -> str:
    """Why the data of a server must not be overwritten, and what to do; empty if it may."""
    if is_owned_by_another(view, state):
        return f"it belongs to the cluster {view.owner}. Correct REDIS_URL"
    if not view.has_keys or view.replication_id == primary.replication_id:
        return ""
    if is_newer_than_log(view, state):
        return (
            f"its data ({view.progress}) is newer than the Raft log, so no role is changed. To keep that data, run "
            f"`simpul redis failover {view.address} --accept-loss`. To give it up: {_KEEP_OR_EMPTY}"
        )
    if view.cluster_id == state.cluster_id and _has_missed_writes(view, primary, state):
        return (
            f"it has writes ({view.progress}) that the primary lacks, and that may have been acknowledged. "
            f"To use it: {_KEEP_OR_EMPTY}"
        )
    if has_own_data(view, state) or view.replication_id in primary.replication_ids:
        return ""
    return "it has data that is not this cluster's. Correct REDIS_URL, or restart it with an empty folder"


def _has_missed_writes(view: ServerView, primary: ServerView, state: State) -> bool:
    """Whether it was away when the best copy was chosen, and has turned out to be better.

    `recoveries` are the choices that may have missed writes, each with the progress of the chosen server.
    """
    # The old primary may have gone on writing to both between the choice and the promotion.
    is_on_primary = view.progress.generation == primary.progress.generation and view.progress <= primary.progress
    if state.group is None or is_on_primary:
        return False
    harmless_rounds = UNCONFIRMED_ROUNDS_MAX if view.address in state.group.choice.unconfirmed_at else 0
    for recovery in state.group.recoveries:
        generation, rounds = recovery.progress
        if view.progress > (generation, rounds + harmless_rounds) and view.progress.generation <= recovery.generation:
            return True
    return False

"""Which servers are *eligible*: known to have every acknowledged write, so that promoting one loses nothing."""

from collections.abc import Iterable

from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import ServerView


def is_eligible(view: ServerView, state: State) -> bool:
    """Each of the three checks catches a loss that the others miss.

    A restart changes the run id. A replica that has copied another server keeps its run id, but gets that server's
    replication id. A replica that could not load a full copy keeps both ids, but is empty.
    """
    is_same_process = view.run_id in eligible_run_ids(state)
    is_same_stream = all(in_sync.replication_id in view.replication_ids for in_sync in state.in_sync)
    return is_same_process and is_same_stream and has_own_data(view, state)


def eligible_run_ids(state: State) -> set[str]:
    """The processes that were given every acknowledged write: the accepted primary, and its complete replicas."""
    replicas = (replica for in_sync in state.in_sync for replica in in_sync.replicas if replica.standing.is_complete)
    return {primary.run_id for primary in state.primaries} | {replica.run_id for replica in replicas}


def has_own_data(view: ServerView, state: State) -> bool:
    """Whether its data has this cluster's id, or that of a lost cluster which an operator *adopted* for this one."""
    return view.cluster_id == state.cluster_id or view.cluster_id in state.adopted


def is_owned_by_another(view: ServerView, state: State) -> bool:
    """Whether another cluster manages its role. The data of several clusters can share a server, but only one of them
    is the owner."""
    return view.owner not in ("", state.cluster_id, *state.adopted)


def is_newer_than_log(view: ServerView, state: State) -> bool:
    """Whether its data is of a generation that the log does not know, as when the nodes' folders are from a backup.

    A view's `progress` says how recent its data is: the generation of its fence, and then the barrier's rounds.
    """
    return view.cluster_id == state.cluster_id and view.progress.generation > state.highest_generation


def is_log_outdated(views: Iterable[ServerView], state: State) -> bool:
    """Whether the data shows that the log has missed a failover. Its choice and its in-sync set then prove nothing."""
    return any(is_newer_than_log(view, state) for view in views)


def is_self_appointed(view: ServerView, state: State) -> bool:
    """Whether it is a primary that the log has never chosen. It was promoted by hand, or has started without
    START_OPTION, the command-line option that makes a server start unassigned."""
    return view.is_primary and not (state.group and view.run_id in state.group.chosen_run_ids)


def minimum_of(state: State) -> int:
    """How many replicas a primary needs for writes."""
    return max((in_sync.minimum for in_sync in state.in_sync), default=0)

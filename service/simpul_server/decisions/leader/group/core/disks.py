"""Which servers have the data on their own disks. Only those may be the primary, or members of the in-sync set.

A server proves that by a moment without a rewrite of its append-only file (store/durability/persistence.py). The proof
holds until its next full copy. The log keeps it, as membership in the set, so that a routine rewrite delays nothing.
"""

from collections.abc import Collection

from simpul_server.decisions.replicated.commands import Replica
from simpul_server.decisions.replicated.state import State
from simpul_server.store.durability.persistence import Persistence


def has_data_on_disk(run_id: str, replication_ids: Collection[str], persistence: Persistence, state: State) -> bool:
    """A full copy from another primary replaces both replication ids. One from the same primary does not show here, so
    the caller must rule that out."""
    if persistence.is_current:
        return True
    proven = {primary.run_id for primary in state.primaries} | {member.run_id for member in counted_members(state)}
    if state.group is not None and state.is_promoting and not state.group.choice.is_complete:
        proven.discard(state.group.choice.run_id)  # something has happened to its data
    streams = [in_sync.replication_id for in_sync in state.in_sync or state.primaries]
    return run_id in proven and all(stream in replication_ids for stream in streams)


def lacks_file(replica: Persistence, primary: Persistence) -> bool:
    """Whether only the primary has an append-only file. A failover to the replica would leave writes in memory only."""
    return primary.has_file and not replica.has_file


def is_kept_out(run_id: str, replica: Persistence, primary: Persistence, state: State) -> bool:
    """Whether a replica may not join the set, because it lacks an append-only file.

    A member stays, and the old primary may follow its successor. Writes could otherwise be refused from one moment to
    the next, and a failover to the only server with a file would never end.
    """
    members = (member.run_id for in_sync in state.in_sync for member in in_sync.replicas)
    is_in_set = run_id in (*members, *(accepted.run_id for accepted in state.primaries))
    return lacks_file(replica, primary) and not is_in_set


def counted_members(state: State) -> list[Replica]:
    """The members of the in-sync set whose confirmations make nodes acknowledge a write."""
    return [member for in_sync in state.in_sync if not in_sync.is_below_minimum for member in in_sync.replicas]


def in_sync_run_ids(state: State) -> set[str]:
    """The accepted primary, and the replicas that have every acknowledged write and save the next ones."""
    complete = (member for member in counted_members(state) if member.standing.is_complete)
    return {primary.run_id for primary in state.primaries} | {member.run_id for member in complete}


def saved_generation(state: State) -> int:
    """The latest generation whose fence no power cut can take from the in-sync servers."""
    earlier = (in_sync.saved_generation for in_sync in state.in_sync if in_sync.saved_generation is not None)
    return min(earlier, default=state.generation)

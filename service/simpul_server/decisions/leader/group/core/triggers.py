"""When the primary is replaced. No data depends on these rules, but a needless failover costs a pause and a full copy.

The primary is *lost* if the leader no longer reaches its process or its data. It is *impaired* if it responds, but
cannot serve the nodes.
"""

from collections.abc import Collection, Mapping
from enum import Enum
from typing import NamedTuple

from simpul_server.decisions.leader.group.core.choice import best_eligible, best_of, eligible_servers
from simpul_server.decisions.leader.group.core.eligibility import is_log_outdated, minimum_of
from simpul_server.decisions.leader.group.core.observation import Observation
from simpul_server.decisions.leader.group.core.roles import (
    chosen_run_id,
    chosen_view,
    has_changed_since_choice,
    is_overtaken,
)
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import ServerView

IMPAIRED_S = 2.0
"""How long a primary may be impaired."""
FALSE_ALARM_FACTOR = 2
"""The primary may be silent so many times longer if its predecessor was replaced for silence, and was only slow."""
FALSE_ALARM_S = 600.0
"""How long a false alarm counts."""
FULL_COPY_FACTOR = 5
"""The primary may be silent so many times longer if writes would have to wait for a full copy after a failover.
Otherwise each stall could cause a copy, and each copy a stall."""


class Trigger(Enum):
    """Each value completes the words "the primary"."""

    RESTARTED = "has restarted"
    REFUSES = "refuses connections"
    CHANGED = "no longer has the data for which it was chosen"
    OVERTAKEN = "no longer has the best copy"
    REPLACED = "was replaced after the last decision in the Raft log"
    UNMANAGEABLE = "refuses a command of its promotion"
    SILENT = "does not respond"
    DISK_FAILED = "cannot write to its disk"
    ALONE = "has lost its replicas"
    UNREACHED = "is unreachable for most nodes"


class Contact(NamedTuple):
    """The leader's contact with the chosen address."""

    view: ServerView | None
    silent_s: float = 0.0
    refuses_connections: bool = False
    refuses_commands: bool = False


def why_lost(contact: Contact, views: Collection[ServerView], state: State, patience_s: float) -> Trigger | None:
    if contact.view is not None:
        return _why_lost_although_it_responds(contact.view, views, state)
    if contact.refuses_commands:
        return Trigger.UNMANAGEABLE if state.is_promoting else None  # one that serves needs no command
    if contact.refuses_connections:
        return Trigger.REFUSES
    return Trigger.SILENT if contact.silent_s >= patience_s else None


def _why_lost_although_it_responds(chosen: ServerView, views: Collection[ServerView], state: State) -> Trigger | None:
    if chosen.run_id != chosen_run_id(state):
        return Trigger.RESTARTED
    if not chosen.is_primary and is_log_outdated(views, state):
        return Trigger.REPLACED
    if has_changed_since_choice(chosen, state):
        return Trigger.CHANGED
    return Trigger.OVERTAKEN if is_overtaken(chosen, views, state) else None


def patience_factor(observed: Observation, state: State, *, false_alarm_age_s: float) -> int:
    """How many times SIMPUL_FAILOVER_MS the primary may be silent."""
    successor = None if state.is_promoting else best_eligible(observed, state)
    if successor is not None and _followers(successor, observed.views) < minimum_of(state):
        return FULL_COPY_FACTOR
    return FALSE_ALARM_FACTOR if false_alarm_age_s < FALSE_ALARM_S else 1


def why_impaired(views: Collection[ServerView], state: State, *, do_most_nodes_use_it: bool) -> Trigger | None:
    primary = chosen_view(views, state)
    if primary is None or not primary.is_primary:
        return None
    if primary.has_disk_failed:
        return Trigger.DISK_FAILED
    if primary.active_replicas < minimum_of(state):
        return Trigger.ALONE
    return None if do_most_nodes_use_it or state.is_promoting else Trigger.UNREACHED


def better_primary(
    trigger: Trigger, observed: Observation, state: State, reached_by_most: Collection[str]
) -> ServerView | None:
    """An eligible server that would do better than the impaired primary. `reached_by_most` has run ids."""
    primary = chosen_view(observed.views, state)
    if primary is None or (trigger is Trigger.UNREACHED and primary.run_id in reached_by_most):
        return None
    usable = [
        view
        for view in observed.views
        if view.run_id != primary.run_id and view.run_id in reached_by_most and not view.has_disk_failed
    ]
    candidates = (view for view in eligible_servers(observed, state) if view in usable and not view.is_backup)
    best = best_of(candidates, observed)
    # A primary without its disk or its replicas would be of no use as a replica either.
    replicas = observed.views if trigger is Trigger.UNREACHED else usable
    return best if best is not None and _followers(best, replicas) >= minimum_of(state) else None


def reached_by_majority(reached: Mapping[str, Collection[str]], voters: int) -> set[str]:
    """The run ids that most voters reach. `reached` has those of each voter that has responded."""
    run_ids = {run_id for of_voter in reached.values() for run_id in of_voter}
    return {run_id for run_id in run_ids if 2 * sum(run_id in of_voter for of_voter in reached.values()) > voters}


def _followers(successor: ServerView, views: Collection[ServerView]) -> int:
    """How many of the other servers could follow it without a full copy."""
    in_step = (view for view in views if view.replication_id == successor.replication_id)
    return len({view.run_id for view in in_step if view.has_keys and not view.awaits_copy} - {successor.run_id})

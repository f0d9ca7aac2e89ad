"""Judges an operator's order to fail over."""

from copy import copy

from simpul_server.decisions.leader.group.core import choice
from simpul_server.decisions.leader.group.core.eligibility import is_log_outdated, is_owned_by_another
from simpul_server.decisions.leader.group.core.no_choice import NoChoice, OwnedByAnother, describe_progress
from simpul_server.decisions.leader.group.core.observation import Observation, ambiguous_addresses
from simpul_server.decisions.leader.group.core.roles import chosen_run_id, chosen_view, why_kept
from simpul_server.decisions.replicated.commands import ChoosePrimary, Place
from simpul_server.decisions.replicated.rules.group import choose_primary
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import FailoverMayLoseData, FailoverRefused
from simpul_server.store.topology.group_view import ServerView


def command_for_order(observed: Observation, state: State, address: str, *, accepts_loss: bool) -> ChoosePrimary:
    """An empty `address` means the best eligible replica. Raises FailoverRefused or FailoverMayLoseData."""
    view = _named_server(observed, address) if address else _best_replica(observed, state)
    if is_owned_by_another(view, state):
        raise FailoverRefused(reason=str(OwnedByAnother(view)))
    if _loses_nothing(view, observed, state):
        return choice.command_for(view, observed, state)
    command = choice.command_for(view, observed, state, accepts_loss=True)
    if not accepts_loss:
        raise FailoverMayLoseData(
            address=address,
            progress=_describe_servers(observed),
            overwritten=", ".join(_overwritten(view, observed, state, command)) or "no server",
        )
    return command


def _named_server(observed: Observation, address: str) -> ServerView:
    if address not in observed.addresses:
        raise FailoverRefused(reason=f"{address!r} is not one of {', '.join(observed.addresses)}")
    for view in observed.views:
        if view.address == address:
            return view
    raise FailoverRefused(reason=f"{address} does not respond to the leader, or is loading its data")


def _best_replica(observed: Observation, state: State) -> ServerView:
    current = chosen_run_id(state)
    eligible = choice.eligible_servers(observed, state)
    view = choice.best_of((view for view in eligible if view.run_id != current and not view.is_backup), observed)
    if view is None:
        raise FailoverRefused(reason="no replica is in sync. Run `simpul redis wait` first, or name a server")
    return view


def _loses_nothing(view: ServerView, observed: Observation, state: State) -> bool:
    if state.group is not None and view in choice.eligible_servers(observed, state):
        return True
    primary = chosen_view(observed.views, state)
    is_serving = primary is not None and primary.is_primary and not is_log_outdated(observed.views, state)
    if is_serving and not state.is_promoting:
        return view is primary  # while that one serves, only a member of its set can stop it from acknowledging
    try:
        return view is choice.best_server(observed, state)
    except NoChoice:
        return False


def _overwritten(primary: ServerView, observed: Observation, state: State, command: ChoosePrimary) -> list[str]:
    """The servers that will lose their data. A silent one may, when it returns, and so may one whose address leads to a
    sibling meanwhile. A primary that the log has not chosen does once it is unassigned, by the failover itself or by
    the restart that the status advises."""
    after = copy(state)
    choose_primary(after, command, Place(state.in_sync_index + 1, 0))
    spared = {
        view.address
        for view in observed.views
        if view.run_id == primary.run_id or not view.has_keys or why_kept(view, primary, after)
    }
    spared -= ambiguous_addresses(observed)
    return [address for address in observed.addresses if address not in spared]


def _describe_servers(observed: Observation) -> str:
    responding = {view.address for view in observed.views}
    silent = [f"{address} does not respond" for address in observed.addresses if address not in responding]
    return "; ".join([describe_progress(observed.views), *silent])

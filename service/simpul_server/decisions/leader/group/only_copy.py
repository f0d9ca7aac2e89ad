"""The server that `simpul up` has started with all data of its replication group. Other nodes never know of one.

Between two runs, `simpul up` keeps only the best copy, and its servers get new ports. The log still names the servers
of the last run, so the leader would wait for them for ever.
"""

from simpul_server.decisions.leader.group.core.choice import command_for
from simpul_server.decisions.leader.group.core.eligibility import has_own_data, is_owned_by_another
from simpul_server.decisions.leader.group.core.observation import Observation
from simpul_server.decisions.replicated.commands import ChoosePrimary
from simpul_server.decisions.replicated.state import State

_declared_run_ids: set[str] = set()


def declare(run_id: str) -> None:
    _declared_run_ids.add(run_id)


def command_for_only_copy(observed: Observation, state: State) -> ChoosePrimary | None:
    """Chooses the declared process, as long as all other servers respond and are empty, and none is a primary."""
    # The servers of the last run never return, so the choice need not allow for their data.
    addresses = tuple(address for address in observed.addresses if address not in observed.unlisted_addresses)
    views = tuple(view for view in observed.views if view.address in addresses)
    this_run = observed._replace(addresses=addresses, views=views, unlisted_addresses=())
    kept = next((view for view in views if view.run_id in _declared_run_ids), None)
    if kept is None or is_owned_by_another(kept, state):
        return None
    is_any_absent = len(views) < len(addresses)
    if is_any_absent or any(view.is_primary or (view.has_keys and view is not kept) for view in views):
        return None
    # The user may have deleted or replaced the folder of Redis.
    is_current = has_own_data(kept, state) and kept.progress.generation >= state.generation
    return command_for(kept, this_run, state, accepts_loss=not is_current)

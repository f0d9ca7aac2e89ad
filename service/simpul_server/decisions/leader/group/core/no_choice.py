"""Why no server may become the primary, in words for an operator."""

from collections.abc import Iterable

from simpul_server.decisions.leader.group.core.eligibility import is_owned_by_another
from simpul_server.decisions.leader.group.core.observation import Observation, duplicates_in
from simpul_server.decisions.replicated.state import State
from simpul_server.store.topology.group_view import ServerView

ACCEPT_LOSS_ADVICE = (
    "Or choose a server, and lose what only the others have: `simpul redis failover ADDRESS --accept-loss`"
)


class NoChoice(Exception):
    """No server can be promoted without a risk. The message says what is missing, and what to do."""


class OwnedByAnother(NoChoice):
    def __init__(self, view: ServerView) -> None:
        super().__init__(
            f"{view.address} belongs to the cluster {view.owner}, so no role is changed. Correct REDIS_URL. If that "
            f"cluster is permanently lost, take it over: `simpul adopt {view.owner} --quarantine-ms N`"
        )
        self.owner = view.owner


def require_no_other_owner(views: Iterable[ServerView], state: State) -> None:
    for view in views:
        if is_owned_by_another(view, state):
            raise OwnedByAnother(view)


def require_distinct_servers(observed: Observation) -> None:
    """A name can lead to a sibling that has got the IP address of a dead server, which then seems to be back."""
    if duplicates := duplicates_in(observed):
        addresses = comma_separated(view.address for view in observed.views if view.run_id == duplicates[0].run_id)
        raise NoChoice(
            f"{addresses} lead to the same server, so another one may be missing. Start it, or correct its name in "
            f"DNS or in REDIS_URL. {ACCEPT_LOSS_ADVICE}"
        )


def describe_progress(views: Iterable[ServerView]) -> str:
    return "; ".join(f"{view.address} has {_describe_data(view)}" for view in views)


def _describe_data(view: ServerView) -> str:
    if view.cluster_id:
        return str(view.progress)
    return "other keys" if view.has_keys else "no data"


def comma_separated(addresses: Iterable[str]) -> str:
    return ", ".join(sorted(addresses))

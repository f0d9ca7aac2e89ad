"""Nodes that have been silent for so long that their leases have ended."""

from simpul_server.decisions.replicated.commands import ExpireLeases, Outcome, Place, ResumeNode, SuspendNode
from simpul_server.decisions.replicated.state import State, Suspension


def suspend(state: State, command: SuspendNode, place: Place) -> Outcome:
    if command.url in state.nodes:
        state.suspensions.setdefault(command.url, Suspension(place.index))
    return Outcome("ok")


def expire_leases(state: State, command: ExpireLeases, _: Place) -> Outcome:
    """Changes nothing if the node was resumed meanwhile, because it may have granted new leases."""
    if state.suspensions.get(command.url) == Suspension(command.expected):
        state.suspensions[command.url] = Suspension(command.expected, have_leases_expired=True)
    return Outcome("ok")


def resume(state: State, command: ResumeNode, _: Place) -> Outcome:
    state.suspensions.pop(command.url, None)
    return Outcome("ok")

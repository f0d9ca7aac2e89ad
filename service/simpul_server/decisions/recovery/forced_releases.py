"""Holds that operators ended, as this node knows them.

The decision is in the log before the hold ends in Redis. So no node renews such a hold, and the leader does not restore
it, even if Redis lost the end of the hold or never received it.
"""

from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules import forced_releases
from simpul_server.decisions.replicated.state import Forced
from simpul_server.error_registry import NoSuchHold
from simpul_server.keys import Keys


class ForcedReleases:
    def __init__(self, machine: DecisionMachine, keys: Keys, leases: Leases) -> None:
        self._machine = machine
        self._keys = keys
        self._leases = leases
        self._followed_to = 0
        """The index of the latest decision whose holds this node has removed from its leases."""
        machine.on_change(self._follow)

    def has_ended(self, lock: bytes, token: int) -> bool:
        """Whether an operator ended the hold with this token. `lock` is the key of its lock."""
        state = self._machine.state
        if not state.forced_tokens:
            return False
        return forced_releases.has_ended(state, self._keys.place_of_lock(lock).partition.number, token)

    def of_request(self, resource: str, request_id: str | None) -> Forced | None:
        """The first outcome of a request.

        Raises NoSuchHold if the outcome is too old to be known, or the SimpulError of another kind of decision that was
        refused.
        """
        known = self._machine.state.outcomes.get(request_id or "")
        index = known[1].result().get("index") if known is not None else None
        if index is None:
            return None
        for forced in self._machine.state.forced:
            if forced.index == index:
                return forced
        raise NoSuchHold(resource=resource, named="those whom this request_id named first")

    def reason(self, resource: str, owner: str, token: int | None) -> str | None:
        """Why an operator ended this hold, or the owner's latest one if no token is given. None if no operator ended
        it, or if that is too long ago."""
        for forced in reversed(self._machine.state.forced):
            if forced.resource == resource and any(
                holder == owner and token in (None, ended) for holder, ended in forced.holds
            ):
                return forced.reason
        return None

    def _follow(self) -> None:
        """Removes leases that an operator ended, so that nobody waits for them."""
        for forced in self._machine.state.forced:
            if forced.index > self._followed_to:
                name = forced.resource.encode()
                lock = self._keys.partition_of(name).lock + name
                for owner, token in forced.holds:
                    self._leases.ended(lock, owner.encode(), token)
                self._followed_to = forced.index

"""The keys that this node accepts, as decided by the cluster, and what each of them allows.

Every request passes through here. So the rights of a key are computed once, and then looked up by the text of the
header.
"""

import hmac
from asyncio import TimerHandle, get_running_loop
from collections.abc import Callable, Iterable
from datetime import UTC, datetime
from typing import Protocol

from simpul_server.access.credential import KEY_PREFIX, Credential, credential_in
from simpul_server.access.keyless import KeylessClients
from simpul_server.api.scope import ANYBODY, EVERYTHING, ROOT_ID, Access, Scope
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import AccessKey
from simpul_server.error_registry import KeyExpired, KeyMissing, KeysUnconfirmed, KeyUnknown
from simpul_server.errors import SimpulError
from simpul_server.runtime.clock import steady_s, wall_s

SILENT_S_MAX = 600.0
"""Time without contact to a leader after which a node accepts only the root key, because other keys may have been
revoked."""
_CACHED_MAX = 10_000
_HEADER_BYTES_MAX = 128
"""Longer headers are not cached. With spaces around a key, they could fill the memory."""
_FOREVER_S = float("inf")


class Leader(Protocol):
    """What a node knows about the leader of the cluster."""

    @property
    def last_contact_s(self) -> float:
        """Send time of the last report that a leader acknowledged."""

    @property
    def has_caught_up(self) -> bool:
        """Whether this process has applied all that was decided before it started."""


class Keyring:
    def __init__(
        self,
        machine: DecisionMachine,
        cluster_secrets: Iterable[str],
        *,
        is_open: bool,
        leader: Leader,
    ) -> None:
        """With `is_open`, this node needs no keys until the cluster decides to enforce them."""
        self._machine = machine
        self._roots = [Credential.root(secret) for secret in cluster_secrets]
        self._is_open = is_open
        self._leader = leader
        self._known: dict[bytes, Access] = {}
        self._known_at = machine.state.access_index
        self._waits: dict[Callable[[SimpulError], None], tuple[str, TimerHandle | None]] = {}
        """For each waiting request, the function that ends it, the id of its key, and the timer for its expiry."""
        self.keyless = KeylessClients()
        self.must_check = self._is_check_needed()
        """Whether a request without headers must be checked. It is stored and not computed, because every request reads
        it."""
        machine.on_change(self._on_state_change)

    @property
    def is_open(self) -> bool:
        """Whether every client that reaches this node may do everything."""
        return self._is_open and not self._machine.state.are_keys_enforced

    @property
    def has_keys(self) -> bool:
        return bool(self._machine.state.access_keys)

    def refusal(self) -> KeysUnconfirmed | None:
        """The error that every client gets now, unless it has the root key. None if clients are served."""
        silent_s = steady_s() - self._leader.last_contact_s
        return KeysUnconfirmed(silent_s=round(silent_s)) if silent_s > SILENT_S_MAX and not self.is_open else None

    def _is_check_needed(self) -> bool:
        """Whether requests must be checked. If nobody needs a key and no keys exist, a request without headers passes
        at once."""
        return self.has_keys or not self.is_open

    def access_of(self, authorization: bytes | None) -> Access:
        """The rights of the client that sent this header.

        On an open node, a key that is sent is checked too. So clients can be tested before keys are enforced. Raises
        KeyMissing, KeyUnknown, KeyExpired, KeysUnconfirmed.
        """
        if authorization is None:
            if self.is_open:
                return ANYBODY
            raise KeyMissing
        access = self._known.get(authorization) or self._find(authorization)
        if access.expires_at_s != _FOREVER_S and wall_s() >= access.expires_at_s:
            raise _expired(access)
        silent_s = steady_s() - self._leader.last_contact_s
        if silent_s > SILENT_S_MAX and access is not ANYBODY and access.key_id != ROOT_ID:
            raise KeysUnconfirmed(silent_s=round(silent_s))
        return access

    def watch(self, access: Access, end: Callable[[SimpulError], None]) -> None:
        """Watch the key of a request that waits, until `unwatch`. `end` gets the refusal as soon as the key is no
        longer valid."""
        if access is ANYBODY or access.key_id == ROOT_ID:
            return
        left_s = access.expires_at_s - wall_s()
        timer = None if left_s == _FOREVER_S else get_running_loop().call_later(left_s, end, _expired(access))
        self._waits[end] = access.key_id, timer
        # The key may have expired or been revoked after the request arrived.
        if access.key_id not in self._machine.state.access_keys:
            end(KeyUnknown())
        elif left_s <= 0:
            end(_expired(access))

    def unwatch(self, end: Callable[[SimpulError], None]) -> None:
        _, timer = self._waits.pop(end, ("", None))
        if timer is not None:
            timer.cancel()

    def _find(self, authorization: bytes) -> Access:
        credential = credential_in(authorization)
        if credential is None:
            if KEY_PREFIX in authorization:
                raise KeyUnknown
            if not self.is_open:
                raise KeyMissing
            access = ANYBODY  # the header is meant for a proxy in between
        elif credential.key_id == ROOT_ID:
            if not any(hmac.compare_digest(credential.secret, root.secret) for root in self._roots):
                raise KeyUnknown
            access = Access(ROOT_ID, EVERYTHING)
        else:
            key = self._machine.state.access_keys.get(credential.key_id)
            silent_s = steady_s() - self._leader.last_contact_s
            if key is None and (silent_s > SILENT_S_MAX or not self._leader.has_caught_up):
                # This node's log may lack the key. KeyUnknown would keep the client from trying another node.
                raise KeysUnconfirmed(silent_s=round(silent_s))
            if key is None or not hmac.compare_digest(credential.digest, key.digest):
                raise KeyUnknown
            access = _access_with(credential.key_id, key)
        if len(self._known) >= _CACHED_MAX:
            self._known.clear()
        if len(authorization) <= _HEADER_BYTES_MAX:
            self._known[authorization] = access
        return access

    def _on_state_change(self) -> None:
        if self._machine.state.access_index != self._known_at:
            self._known_at = self._machine.state.access_index
            self._known.clear()
            self.must_check = self._is_check_needed()
            for end, (key_id, _) in self._waits.items():
                if key_id not in self._machine.state.access_keys:
                    end(KeyUnknown())


def _access_with(key_id: str, key: AccessKey) -> Access:
    expires_at_s = key.expires_at_ms / 1000 if key.expires_at_ms else _FOREVER_S
    client = f"{key.name}\n{key.tenant}"
    return Access(key_id, map(Scope.parse, key.scopes), key.tenant, expires_at_s, client=client)


def _expired(access: Access) -> KeyExpired:
    expired_at = datetime.fromtimestamp(access.expires_at_s, UTC).isoformat(timespec="seconds")
    return KeyExpired(key_id=access.key_id, expired_at=expired_at)

"""The script call and the refusals that upgrade and downgrade share."""

from collections.abc import Callable
from typing import Any, Protocol

from simpul_server.api.names import RequestIdentity, encode_name, own_identity
from simpul_server.error_registry import (
    LockDeadlock,
    LockHoldExceeded,
    LockModeMismatch,
    LockNotHeld,
    TokenStale,
)
from simpul_server.errors import SimpulError
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import LockMode
from simpul_server.lock.holds.hold import LeaseResult, call_and_record_leases
from simpul_server.lock.holds.refusals import refusal
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.lock.waiting.parked_requests import SESSION_MS
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply


class ModeRequest(Protocol):
    resource: str
    owner: str
    token: int
    request_id: str | None


class ModeChange:
    """One upgrade or downgrade request, with its script call and its refusals."""

    def __init__(self, context: LockContext, request: ModeRequest, identity: RequestIdentity) -> None:
        self.keys = lock_keys(context.keys, request.resource)
        self.owner = encode_name("owner", request.owner)
        self._context = context
        self._request = request
        self.identity = identity
        has_request_id = identity.fingerprint != b""
        if not has_request_id:
            # Without an identity, an upgrade that is sent again would be refused, because its first attempt made the
            # token stale.
            self.identity = own_identity(SESSION_MS)

    async def call(self, script: Script, **arguments: Any) -> LeaseResult:
        """Call the script that changes the mode. Raises LockLost, NoDelegation, LeaseNotCovered, OutcomeUnknown, or
        store errors."""
        request = self._request
        self._refuse_if_forced(request.token)
        result = await call_and_record_leases(
            self._context,
            script,
            (self.keys,),
            self.identity,
            owner=self.owner,
            token=request.token,
            **arguments,
        )
        for hold in result.holds:
            self._refuse_if_forced(hold.token)  # the request may have named an earlier token
        return result

    def _refuse_if_forced(self, token: int) -> None:
        request = self._request
        self._context.refuse_if_forced(self.keys.lock, request.resource, request.owner, token)

    def refusal(self, reply: Reply, needed: LockMode) -> SimpulError:
        request = self._request
        who: dict[str, Any] = {"resource": request.resource, "owner": request.owner}
        make: dict[str, Callable[[], SimpulError]] = {
            "lock_not_held": lambda: LockNotHeld(**who),
            "token_stale": lambda: TokenStale(**who, token=request.token),
            "lock_mode_mismatch": lambda: LockModeMismatch(**who, held_mode=reply.mode, needed_mode=needed),
            "lock_hold_exceeded": lambda: LockHoldExceeded(**who, left_ms=max(0, reply.left_ms)),
            "lock_deadlock": lambda: LockDeadlock(**who, length=2, cycle=self._two_upgrades(reply.owner)),
        }
        return make.get(reply.code, lambda: refusal(request.resource, reply, request.request_id))()

    def _two_upgrades(self, other: str) -> list[dict[str, Any]]:
        """The cycle of two upgrades. Each waits for the other's shared hold to end. Only the token of this request's
        hold is known here."""
        request = self._request
        how = {"waits_for": request.resource, "mode": "upgrade", "held_mode": "shared"}
        return [
            {"owner": request.owner, **how, "held_by": other},
            {"owner": other, **how, "held_by": request.owner, "token": request.token},
        ]

"""Detects that a load balancer has passed a wait for a lock to a node that does not respond.

To the client, that looks like an ordinary long wait. A liveness probe cannot tell the difference, because it may reach
another node. So the client reads the lock's state. If its owner is neither a holder nor a waiter, the request has no
queue position to lose, and is sent again with the same id. After any other result, it keeps waiting.
"""

from __future__ import annotations

from collections.abc import Iterator
from urllib.parse import quote

import msgspec

from simpul.transport.call import Call, read

CHECKED_PATHS = ("/lock/acquire", "/lock/upgrade")
FIRST_CHECK_S = 1.0
CHECK_TIMEOUT_S = 1.0
_PAUSE_S_MAX = 30.0


class WaitLost(OSError):
    """No node has the request."""


class _Owned(msgspec.Struct):
    owner: str


class _Request(_Owned):
    resource: str = ""
    resources: tuple[str, ...] = ()


class _LockState(msgspec.Struct):
    holder_count: int
    holders: list[_Owned]
    waiter_count: int
    waiters: list[_Owned]


class WaitCheck:
    """Checks one attempt of a request, which is lost if `is_absent` is true for the responses to all `reads`."""

    def __init__(self, call: Call) -> None:
        request = msgspec.json.decode(call.body, type=_Request)
        self.reads = [read(f"/lock/{quote(name, safe='')}") for name in request.resources or (request.resource,)]
        self._owner = request.owner
        self._is_upgrade = call.path == "/lock/upgrade"
        self._is_useless = False

    def pauses_s(self) -> Iterator[float]:
        """Yields the pause after each check. It stops if the API key may not read locks, or the lists are truncated."""
        pause_s = FIRST_CHECK_S
        while not self._is_useless:
            yield (pause_s := min(pause_s * 2, _PAUSE_S_MAX))

    def is_absent(self, status: int, _retry_after: str | None, body: bytes) -> bool:
        self._is_useless = status == 403
        try:
            state = msgspec.json.decode(body, type=_LockState)
        except (msgspec.DecodeError, UnicodeDecodeError):
            return False
        if self._is_upgrade:  # the owner of an upgrade already holds the lock, so only the waiters count
            state.holders, state.holder_count = [], 0
        owners = [entry.owner for entry in (*state.holders, *state.waiters)]
        self._is_useless = len(owners) < state.holder_count + state.waiter_count
        return not self._is_useless and self._owner not in owners

"""The order in which the addresses of a host name are tried. `host-addresses.ts` has the same rule."""

from __future__ import annotations

import socket
from collections.abc import Iterable
from time import monotonic
from typing import Any

FAILED_STATUSES = (502, 503, 504)
"""The statuses, from a node or a proxy, after which another address of the host is preferred."""
_AVOIDED_S = 60.0
"""How many seconds an address comes last after it has failed."""


def is_name_service_down(error: Exception) -> bool:
    """Whether a lookup has failed temporarily. That says nothing about the node, so its connections stay open."""
    return isinstance(error, socket.gaierror) and error.errno == socket.EAI_AGAIN


class HostAddresses:
    """Remembers which addresses of a host have failed recently, so that new connections try them last.

    A node that hangs or cannot serve still accepts connections, so a successful connect says nothing about it.
    """

    def __init__(self) -> None:
        self._avoided_until: dict[str, float] = {}

    def failed(self, address: str) -> None:
        now = monotonic()
        avoided = {other: until for other, until in self._avoided_until.items() if until > now}
        self._avoided_until = avoided | {address: now + _AVOIDED_S}  # a new dict, because other threads read it

    def in_order(self, resolved: Iterable[Any]) -> list[Any]:
        """Sorts the results of `getaddrinfo`: the address that has failed last comes last."""
        now, avoided_until = monotonic(), self._avoided_until
        return sorted(resolved, key=lambda info: max(avoided_until.get(info[4][0], now), now))

"""Sends the puts of one client, and falls back to ordinary values on nodes that do not know `evictable`."""

from __future__ import annotations

import msgspec

from simpul.api_types import PutManyRequest, PutRequest
from simpul.common.clock import steady_s
from simpul.errors import FieldUnknown
from simpul.transport.call import Reply, Steps, call

FALLBACK_S = 10.0
"""How many seconds `evictable` is left out after a node has refused it."""


def require_ttl(ttl: float | None, *, evictable: bool) -> None:
    if evictable and ttl is None:
        raise ValueError("evictable: needs a ttl, because a value without one is never evicted")


class CacheWriter:
    def __init__(self) -> None:
        self._fallback_until = 0.0

    def write(
        self, request: PutRequest | PutManyRequest, *, evictable: bool, is_optional: bool = False
    ) -> Steps[Reply]:
        """The fallback keeps the request id: nodes treat a put with and without `evictable` as the same request."""
        if evictable and steady_s() >= self._fallback_until:
            try:
                return (yield call(msgspec.structs.replace(request, evictable=True))._replace(is_optional=is_optional))
            except FieldUnknown as error:
                if error.fields.get("field") != "evictable":
                    raise
                self._fallback_until = steady_s() + FALLBACK_S  # the node is of release 0.4.0 or earlier
        return (yield call(request)._replace(is_optional=is_optional))

"""Requests that describe the cache without reading values."""

from __future__ import annotations

import math

import msgspec

from simpul.api_types import Touched
from simpul.cache import cache_calls
from simpul.errors import KeyAbsent
from simpul.transport.call import Flow, read


class _KeyList(msgspec.Struct):
    keys: list[str]
    cursor: str | None


def list_keys(prefix: str) -> Flow[list[str]]:
    keys, cursor = set[str](), None
    while True:
        page = msgspec.json.decode((yield read("/cache-keys", prefix=prefix, cursor=cursor)).body, type=_KeyList)
        keys.update(page.keys)
        if (cursor := page.cursor) is None:
            return sorted(keys)


def remaining_ttl(key: str) -> Flow[float | None]:
    """A touch never shortens a lifetime, so the shortest one only reports it."""
    try:
        reply = yield cache_calls.touch(key, 0.001, ())
    except KeyAbsent:
        return None
    left_ms = msgspec.json.decode(reply.body, type=Touched).left_ms
    return math.inf if left_ms is None else left_ms / 1000

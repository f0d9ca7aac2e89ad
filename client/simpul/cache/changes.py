"""Waits until values in the cache change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from simpul.api_types import FILL_S_MAX, GET_MANY_MAX, ChangedValue, ChangedValues, WaitForValuesRequest
from simpul.cache.cache_calls import Entry
from simpul.common.clock import steady_s
from simpul.common.payload.unfit_items import raising_item
from simpul.common.payload.values import unpack_result
from simpul.common.seconds import Seconds, seconds_to_wait, to_ms
from simpul.transport.call import Call, Flow, call


def changes(versions: Mapping[str, int], wait: Seconds | None, kind: Any) -> Flow[dict[str, Entry | None]]:
    left_s, keys = seconds_to_wait(wait), list(versions)
    if left_s and len(keys) > GET_MANY_MAX:
        raise ValueError(f"versions: one call waits for at most {GET_MANY_MAX} keys, and these are {len(keys)}")
    ends_at = steady_s() + left_s
    changed: dict[str, Entry | None] = {}
    while True:
        for start in range(0, len(keys), GET_MANY_MAX):
            batch = {key: versions[key] for key in keys[start : start + GET_MANY_MAX]}
            reply = yield _waiting(batch, min(left_s, FILL_S_MAX))
            for change in msgspec.json.decode(reply.body, type=ChangedValues).changed:
                changed[change.key] = _entry(change, kind) if change.version else None
        left_s = ends_at - steady_s()
        if changed or not keys or left_s < 0.001:
            return changed


class _UnfitEntry(Entry):
    value = raising_item(0)

    def __iter__(self) -> Iterator[Any]:
        """Unpacking reads the value, too."""
        return iter((self.value, self.version))


def _entry(change: ChangedValue, kind: Any) -> Entry:
    try:
        return Entry(unpack_result(change.value, kind, change.notes, "the value"), change.version)
    except Exception as error:  # a validator of the program may raise anything
        return _UnfitEntry(error, change.version)


def _waiting(versions: dict[str, int], wait_s: float) -> Call:
    request = WaitForValuesRequest(keys=list(versions), versions=list(versions.values()), wait_ms=to_ms(wait_s))
    return call(request, wait_s, with_wait=lambda left_s: _waiting(versions, left_s))

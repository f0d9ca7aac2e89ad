"""The requests of `get_or_put`: one caller in the cluster computes a missing value, and the others wait for it."""

from __future__ import annotations

from contextlib import suppress
from typing import Any, cast

import msgspec

from simpul.api_types import FILL_S_MAX
from simpul.cache import cache_calls
from simpul.cache.cache_calls import Read
from simpul.cache.reader import CacheReader
from simpul.cache.writer import CacheWriter
from simpul.common.function_checks import innermost
from simpul.common.payload import decode
from simpul.common.seconds import Seconds, require_seconds
from simpul.common.value_changes import first_change
from simpul.common.warn_once import has_warned, warn_once
from simpul.error import SimpulError
from simpul.errors import VersionMismatch
from simpul.transport.call import Flow

_CHANGED = "get_or_put(%r): for later callers, %s."
_TYPE_ADVICE = "It is stored as JSON, so pass the type that it has as `type`"


def require_compute(seconds: float) -> None:
    if not 0 < require_seconds(seconds) <= FILL_S_MAX:
        raise ValueError(f"compute: {seconds:g} is not above 0 and up to {FILL_S_MAX:g} seconds")


def value_or_lease(reader: CacheReader, key: str, compute_s: float, *, strong: bool) -> Flow[Read]:
    """Only the second read waits, so that a slow response to the first one means that the node hangs."""
    require_compute(compute_s)
    read = yield from reader.read(key, strong=strong, fill=compute_s)
    if read.filling_ms is not None:
        read = yield from reader.read(key, strong=strong, fill=compute_s, wait=compute_s)
    if read.found:
        yield from release_lease(key, read)  # a value of `cached` may come with a lease to renew it early
    return read


def put_unless_there(
    writer: CacheWriter, key: str, value: Any, ttl: Seconds | None, kind: Any, *, evictable: bool, make: object
) -> Flow[Any]:
    """Returns the value that won. The put does not name the lease, so a value that took longer is stored, too."""
    request = cache_calls.put_request(key, value, ttl=ttl, if_version=0)
    _warn_of_change(key, value, cast(msgspec.Raw, request.value), kind, make)
    try:
        yield from writer.write(request, evictable=evictable, lane="fills")
    except VersionMismatch:
        if entry := (yield from cache_calls.latest(key, kind)):
            return entry.value
    return value


def _warn_of_change(key: str, value: Any, raw: msgspec.Raw, kind: Any, make: object) -> None:
    """The first caller gets `value`, and later ones its copy. Keys contain ids, so this warns once for each `make`."""
    code = getattr(innermost(make), "__code__", None)
    subject = (code.co_filename, code.co_firstlineno) if code else type(value).__qualname__
    if has_warned(subject, _CHANGED):
        return
    try:
        change = first_change(value, decode(raw, kind), "the value", kind, _TYPE_ADVICE)
    except Exception:
        change = f"the value would raise an error. {_TYPE_ADVICE}"
    if change:
        warn_once(subject, _CHANGED, key, change)


def release_lease(key: str, read: Read) -> Flow[None]:
    """Lets the next caller compute the value. If that fails, the lease expires."""
    if read.fill_token is not None:
        with suppress(SimpulError):
            yield cache_calls.release_lease(key, read.fill_token).as_optional()

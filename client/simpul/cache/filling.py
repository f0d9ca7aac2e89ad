"""The requests of `get_or_put`: one caller in the cluster computes a missing value, and the others wait for it."""

from __future__ import annotations

from collections.abc import Callable, Hashable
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
from simpul.common.seconds import Seconds, require_seconds, to_ms
from simpul.common.value_changes import first_change
from simpul.common.warn_once import has_warned, warn_once
from simpul.error import SimpulError
from simpul.errors import VersionMismatch
from simpul.transport.call import Flow, Reply

UNSTORED_S = 1.0
"""For how long callers compute a value in parallel after two results in a row were not to be stored."""
_TTL_FAILED = "get_or_put(%r): the value is not stored: its `ttl` function failed with %r."
_CHANGED = "get_or_put(%r): for later callers, %s."
_TYPE_ADVICE = "It is stored as JSON, so pass the type that it has as `type`"


def require_compute(seconds: float) -> None:
    if not 0 < require_seconds(seconds) <= FILL_S_MAX:
        raise ValueError(f"compute: {seconds:g} is not above 0 and up to {FILL_S_MAX:g} seconds")


def value_or_lease(reader: CacheReader, key: str, compute_s: float, *, strong: bool) -> Flow[tuple[Read, bool]]:
    """Also returns whether this caller has waited for another one.

    Only the second read waits, so that a slow response to the first one means that the node hangs.
    """
    require_compute(compute_s)
    read = yield from reader.read(key, strong=strong, fill=compute_s)
    has_waited = read.filling_ms is not None
    if has_waited:
        read = yield from reader.read(key, strong=strong, fill=compute_s, wait=compute_s)
    if read.found:
        yield from release_lease(key, read)  # a value of `cached` may come with a lease to renew it early
    return read, has_waited


def ttl_of(key: str, value: Any, function: Callable[[Any], Seconds]) -> float:
    """For how many seconds to store a value; 0 if the program's function for that fails."""
    try:
        return to_ms(function(value)) / 1000
    except Exception as error:
        warn_once(_source_of(function) or type(function).__qualname__, _TTL_FAILED, key, error)
        return 0


def leave_unstored(writer: CacheWriter, key: str, read: Read, *, has_waited: bool) -> Flow[None]:
    """Ends this caller's lease, if it has one. If that fails, the lease expires."""
    if read.fill_token is not None:
        with suppress(SimpulError):
            yield from free_waiters(writer, key, read.fill_token, has_waited=has_waited)


def free_waiters(writer: CacheWriter, key: str, fill_token: str, *, has_waited: bool) -> Flow[Reply]:
    """Ends a lease without a value. If that happens twice in a row, the remaining callers compute in parallel."""
    if has_waited:
        absence = cache_calls.put_absence(key, UNSTORED_S, fill_token)
        return (yield from writer.write(absence, evictable=True, is_optional=True, lane="fills"))
    return (yield cache_calls.release_lease(key, fill_token).as_optional())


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
    subject = _source_of(make) or type(value).__qualname__
    if has_warned(subject, _CHANGED):
        return
    try:
        change = first_change(value, decode(raw, kind), "the value", kind, _TYPE_ADVICE)
    except Exception:
        change = f"the value would raise an error. {_TYPE_ADVICE}"
    if change:
        warn_once(subject, _CHANGED, key, change)


def _source_of(function: object) -> Hashable:
    """Where a function is defined, or None. A lambda is a new object in each call."""
    code = getattr(innermost(function), "__code__", None)
    return (code.co_filename, code.co_firstlineno) if code else None


def release_lease(key: str, read: Read) -> Flow[None]:
    """Lets the next caller compute the value. If that fails, the lease expires."""
    if read.fill_token is not None:
        with suppress(SimpulError):
            yield cache_calls.release_lease(key, read.fill_token).as_optional()

"""Apply several concurrent increments with one request, one script call and one request id.

The script skips a call that would fail. Its client then sends it alone, and gets its error.
"""

from typing import Annotated, ClassVar

import msgspec
from msgspec import Meta

from simpul_server.api.names import Name, RequestId, encode_names, identity_of
from simpul_server.api.operation import combined_form_of
from simpul_server.api.scope import Need, NeedOfEach
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import FOR_EVER_MS, Lifetime, Summand
from simpul_server.error_registry import RequestIdReused
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

INCREMENT_COMBINED = Script("cache.increment_combined", needs_memory=True, priority=CallPriority.NEW_REQUEST)

INCREMENTS_MAX = 100
_CANCELLED = b""


class PlainIncrement(msgspec.Struct, forbid_unknown_fields=True, gc=False):
    """An increment without tags or a condition."""

    NEEDS: ClassVar = (Need("cache:write", "key"),)

    key: Name
    by: Summand = 1
    ttl_ms: Lifetime | None = None


class CombinedIncrementsRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Increments that are applied in order."""

    increments: Annotated[list[PlainIncrement], Meta(min_length=1, max_length=INCREMENTS_MAX)]
    request_id: RequestId | None = None
    cancelled: Annotated[frozenset[int], Meta(max_length=INCREMENTS_MAX)] = frozenset()
    """The positions of the calls that the client has cancelled, as in `CombinedPutsRequest`."""


class CombinedSums(msgspec.Struct):
    values: list[int | None]
    """The sum of each call, in order, or null if it was skipped."""


def _is_offered(caches: CacheContext) -> bool:
    return caches.scripts.may_use_twin(INCREMENT_COMBINED) and caches.single_server.is_confirmed()


@combined_form_of("/cache/increment", field="increments", needs=(NeedOfEach("increments"),), is_offered=_is_offered)
async def increment_combined(caches: CacheContext, request: CombinedIncrementsRequest) -> CombinedSums:
    """Add to several integers, of any partitions, in order."""
    calls, request_id, cancelled = request.increments, request.request_id, request.cancelled
    if not caches.scripts.may_use_twin(INCREMENT_COMBINED):
        # cache.increment was edited after the offer. A retry still gets its outcome. Other calls are skipped, so the
        # client sends each alone.
        cancelled = frozenset(range(len(calls)))
    names = encode_names("increments", [call.key for call in calls])
    partitions = list(map(caches.keys.partition_of, names))
    entry_keys = [partition.cache + name for partition, name in zip(partitions, names, strict=True)]
    keys: list[bytes] = []
    items: list[bytes | int] = []
    for position, (call, partition) in enumerate(zip(calls, partitions, strict=True)):
        keys += partition.fence, partition.versions, partition.names, entry_keys[position]
        items += _CANCELLED if position in cancelled else call.by, call.ttl_ms or FOR_EVER_MS

    # The outcome is stored in the first call's partition even if that call is cancelled, so that every retry finds it.
    identity = identity_of(INCREMENT_COMBINED.name, CombinedIncrementsRequest(calls, request_id), request_id)
    reply = await caches.scripts.call(INCREMENT_COMBINED, partitions[0], identity, keys=keys, items=items)
    if not reply.is_ok:
        raise RequestIdReused(request_id=request_id)
    for partition, entry_key, added in zip(partitions, entry_keys, reply.sums, strict=True):
        if added.version:
            caches.wrote(partition, entry_key, added.version)
    return CombinedSums([int(added.value) if added.version else None for added in reply.sums])

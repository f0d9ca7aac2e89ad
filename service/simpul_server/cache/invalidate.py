"""Remove values by key, by tag or by prefix."""

from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.missing_choice import ChoiceMissing
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import STORED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.prefix_removal import PrefixRemoval
from simpul_server.cache.put import FillToken
from simpul_server.cache.tag_sweeper import REMOVE_TAGGED
from simpul_server.error_registry import FieldInvalid, FieldMissing, FillSuperseded, RequestIdReused, VersionMismatch
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition, Place
from simpul_server.limits import INTEGER_MAX, INVALIDATE_BATCH_MAX, NAME_BYTES_MAX, PREFIX_BYTES_MIN, REMOVED_MAX
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.multi_call_requests import Changes, all_at_once
from simpul_server.store.scripts.script_call import Script

INVALIDATE = Script("cache.invalidate")
BEGIN_TAG_REMOVAL = Script("cache.begin_tag_removal", priority=CallPriority.BULK)

TAGGED_PER_CALL = 250
"""Redis needs about 0.1 ms to free a value of 1 MiB, and does nothing else meanwhile."""

Prefix = Annotated[
    str,
    Meta(min_length=0, max_length=NAME_BYTES_MAX, extra_json_schema={"pattern": r"^[^\x00-\x1f\x7f-\x9f]*$"}),
]


class InvalidateRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which values to remove. Exactly one of `key`, `keys`, `tag` and `prefix`."""

    key: Name | None = None
    """Removes the value of this key."""
    keys: Annotated[list[Name], Meta(max_length=INVALIDATE_BATCH_MAX)] | None = None
    """Removes the values of these keys."""
    request_id: RequestId | None = None
    """Makes a retry safe. Has no effect with a `tag` or a `prefix`."""
    if_version: Annotated[int, Meta(ge=1, le=INTEGER_MAX)] | UnsetType = UNSET
    """Removes the value of `key` only if it has this version."""
    fill_token: FillToken | UnsetType = UNSET
    """Releases this fill lease of `key`, so that another caller can get one. A value that the key has stays."""
    tag: Name | UnsetType = UNSET
    """Removes every value that was stored with this tag."""
    prefix: Prefix | UnsetType = UNSET
    """Removes every value whose key begins with this."""
    all: bool | UnsetType = UNSET
    """Allows a `prefix` of less than 3 bytes. An empty prefix means every key."""


class Invalidated(msgspec.Struct, kw_only=True):
    """The values are removed from Redis and from every near cache."""

    ok: Literal[True] = True
    """Always true."""
    invalidated: int
    """Number of removed values."""
    more: Literal[True] | UnsetType = UNSET
    """There may be more: send the request again."""


@operation(
    STORED,
    name="invalidateValues",
    memory=ENDING,
    needs=(
        Need("cache:write", "key"),
        Need("cache:write", "keys"),
        Need("cache:write", "tag"),
        Need("cache:write", "prefix"),
    ),
    errors=(VersionMismatch, FillSuperseded),
    examples=(
        Example({"key": "k"}, Invalidated(invalidated=1)),
        Example({"keys": ["k1", "k2"]}, Invalidated(invalidated=2)),
        Example({"tag": "t"}, Invalidated(invalidated=2)),
        Example({"prefix": "user:7:"}, Invalidated(invalidated=2)),
    ),
)
async def invalidate(caches: CacheContext, request: InvalidateRequest) -> Invalidated:
    """Remove values on every node: one key, several keys, or all values with a tag or a prefix.

    The values of one partition are removed together, but each partition on its own. Raises OutcomeUnknown if only some
    partitions refused.
    """
    named = [name for name in ("key", "keys", "tag", "prefix") if getattr(request, name) not in (None, UNSET)]
    if not named:
        raise ChoiceMissing("key", "keys", "tag", "prefix") if request.all is UNSET else FieldMissing(field="prefix")
    if len(named) > 1:
        raise FieldInvalid(field=named[1], reason=f"cannot be combined with {named[0]}")
    for condition in ("if_version", "fill_token"):
        if getattr(request, condition) is not UNSET and request.key is None:
            raise FieldInvalid(field=condition, reason=f"can be used with key, not with {named[0]}")
    if request.prefix is not UNSET:
        removal = PrefixRemoval(caches, _checked_prefix(request.prefix, takes_all=request.all is True))
        has_more = await removal.run()
        return Invalidated(invalidated=removal.removed, more=True if has_more else UNSET)
    if request.all is not UNSET:
        raise FieldInvalid(field="all", reason=f"can be used with prefix, not with {named[0]}")
    if request.tag is not UNSET:
        return await _invalidate_tagged(caches, encode_name("tag", request.tag))
    return await _invalidate_keys(caches, request)


async def _invalidate_keys(caches: CacheContext, request: InvalidateRequest) -> Invalidated:
    by_partition: dict[Partition, list[bytes]] = {}
    for field, name in _named_keys(request):
        key = encode_name(field, name)
        partition = caches.keys.partition_of(key)
        by_partition.setdefault(partition, []).append(partition.cache + key)
    identity = identity_of("cache.invalidate", request, request.request_id)

    async def remove(partition: Partition, keys: list[bytes]) -> int:
        reply = await caches.scripts.call(
            INVALIDATE,
            partition,
            identity,
            if_version=request.if_version or b"",
            fill_token=request.fill_token or b"",
            keys=keys,
        )
        if not reply.is_ok:
            raise _refusal_of(reply, request)
        for key in keys:
            caches.near.drop_older(key, INTEGER_MAX)
        return int(reply.removed)

    removed = await all_at_once(remove(partition, keys) for partition, keys in by_partition.items())
    return Invalidated(invalidated=sum(removed))


def _refusal_of(reply: Any, request: InvalidateRequest) -> SimpulError:
    if reply.code == "version_mismatch":
        return VersionMismatch(key=request.key, version=reply.version, if_version=request.if_version)
    if reply.code == "fill_superseded":
        return FillSuperseded(key=request.key)
    return RequestIdReused(request_id=request.request_id)


async def _invalidate_tagged(caches: CacheContext, tag: bytes) -> Invalidated:
    """Remove the values with a tag. They may be in any partition, so each partition is asked for them."""

    async def remove(place: Place) -> tuple[int, bool]:
        tagged = await caches.scripts.call(BEGIN_TAG_REMOVAL, place, max=REMOVED_MAX)
        removed = 0
        with Changes() as changes:
            for start in range(0, len(tagged.names), TAGGED_PER_CALL):
                names = tagged.names[start : start + TAGGED_PER_CALL]
                entries = [place.partition.cache + name for name in names]
                removed += (await caches.scripts.call(REMOVE_TAGGED, place, keys=entries, items=names)).removed
                changes.note()
                for key in entries:
                    caches.near.drop_older(key, INTEGER_MAX)
        return removed, tagged.count > len(tagged.names)

    replies = await all_at_once(remove(Place(partition, tag)) for partition in caches.keys.partitions)
    is_more = any(more for _, more in replies)
    return Invalidated(invalidated=sum(removed for removed, _ in replies), more=True if is_more else UNSET)


def _checked_prefix(prefix: str, *, takes_all: bool) -> bytes:
    encoded = encode_name("prefix", prefix) if prefix else b""
    if len(encoded) < PREFIX_BYTES_MIN and not takes_all:
        reason = (
            f"has {len(encoded)} bytes: a prefix of less than {PREFIX_BYTES_MIN} may match nearly every key, "
            "and needs all: true"
        )
        raise FieldInvalid(field="prefix", reason=reason)
    return encoded


def _named_keys(request: InvalidateRequest) -> list[tuple[str, str]]:
    if request.keys is not None:
        return [(f"keys[{position}]", key) for position, key in enumerate(request.keys)]
    return [("key", request.key or "")]

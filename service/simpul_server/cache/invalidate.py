"""Remove values by key, by tag or by prefix.

A removal by key calls the script `cache.invalidate` once for each partition that has one of the keys. The script also
notifies all nodes, which drop their copies of the values.
"""

from typing import Annotated, Literal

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
from simpul_server.cache.tag_removal import remove_tagged
from simpul_server.error_registry import (
    FieldInvalid,
    FieldMissing,
    FillSuperseded,
    RequestIdReused,
    ScriptAbsent,
    VersionMismatch,
)
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.limits import INTEGER_MAX, INVALIDATE_BATCH_MAX, NAME_BYTES_MAX, PREFIX_BYTES_MIN
from simpul_server.store.scripts.multi_call_requests import Changes, all_at_once
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

INVALIDATE = Script("cache.invalidate")
REMOVAL_OUTCOME = Script("cache.removal_outcome")

_SELECTORS = ("key", "keys", "tag", "prefix")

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
    """Makes a retry safe. With a `tag` or a `prefix`, the request takes effect until it has ended without `more`."""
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
    removal_targets=("keys", "tag", "prefix"),
    audited_fields=("tag", "prefix"),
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
    _validate(request)
    if request.tag is UNSET and request.prefix is UNSET:
        return await _invalidate_keys(caches, request)
    name = _tag_or_prefix_of(request)
    if request.request_id is None:
        return await _invalidate_matching(caches, request, name)
    return await _invalidate_matching_once(caches, request, name)


async def _invalidate_matching(caches: CacheContext, request: InvalidateRequest, name: bytes) -> Invalidated:
    """Remove the values whose tag or prefix is `name`."""
    if request.tag is not UNSET:
        removed, has_more = await remove_tagged(caches, name)
    else:
        removal = PrefixRemoval(caches, name)
        has_more = await removal.run()
        removed = removal.removed
    return Invalidated(invalidated=removed, more=True if has_more else UNSET)


async def _invalidate_matching_once(caches: CacheContext, request: InvalidateRequest, name: bytes) -> Invalidated:
    """Only a complete removal has an outcome, so the retry of an interrupted one removes the rest."""
    identity = identity_of(INVALIDATE.name, request, request.request_id)
    partition = caches.keys.partition_of(name)
    try:
        earlier = await caches.scripts.call(REMOVAL_OUTCOME, partition, identity)
    except ScriptAbsent:  # an upgrade is not activated yet
        return await _invalidate_matching(caches, request, name)
    if not earlier.is_ok:
        raise _refusal(earlier, request)
    if earlier.removed:
        return Invalidated(invalidated=int(earlier.removed))
    response = await _invalidate_matching(caches, request, name)
    if not response.more:
        with Changes() as changes:
            changes.note()
            await caches.scripts.call(REMOVAL_OUTCOME, partition, identity, removed=response.invalidated)
    return response


async def _invalidate_keys(caches: CacheContext, request: InvalidateRequest) -> Invalidated:
    by_partition: dict[Partition, list[bytes]] = {}
    for field, name in _keys_by_field(request).items():
        key = encode_name(field, name)
        partition = caches.keys.partition_of(key)
        by_partition.setdefault(partition, []).append(partition.cache + key)
    identity = identity_of("cache.invalidate", request, request.request_id)

    async def remove(partition: Partition, entry_keys: list[bytes]) -> int:
        reply = await caches.scripts.call(
            INVALIDATE,
            partition,
            identity,
            if_version=request.if_version or b"",
            fill_token=request.fill_token or b"",
            keys=entry_keys,
        )
        if not reply.is_ok:
            raise _refusal(reply, request)
        caches.removed(entry_keys)  # this node's own readers need not wait for the script's notification
        return int(reply.removed)

    counts = await all_at_once(remove(partition, entry_keys) for partition, entry_keys in by_partition.items())
    return Invalidated(invalidated=sum(counts))


def _keys_by_field(request: InvalidateRequest) -> dict[str, str]:
    """The request's cache keys, by the name that an error gives their field."""
    if request.keys is not None:
        return {f"keys[{position}]": key for position, key in enumerate(request.keys)}
    return {"key": request.key or ""}


def _refusal(reply: Reply, request: InvalidateRequest) -> SimpulError:
    if reply.code == "version_mismatch":
        return VersionMismatch(key=request.key, version=reply.version, if_version=request.if_version)
    if reply.code == "fill_superseded":
        return FillSuperseded(key=request.key)
    return RequestIdReused(request_id=request.request_id)


def _validate(request: InvalidateRequest) -> None:
    """Check that exactly one field selects the values, and that the other fields fit that one."""
    selectors = [name for name in _SELECTORS if getattr(request, name) not in (None, UNSET)]
    if not selectors:
        raise ChoiceMissing(*_SELECTORS) if request.all is UNSET else FieldMissing(field="prefix")
    selector = selectors[0]
    if len(selectors) > 1:
        raise FieldInvalid(field=selectors[1], reason=f"cannot be combined with {selector}")
    for condition in ("if_version", "fill_token"):
        if getattr(request, condition) is not UNSET and selector != "key":
            raise FieldInvalid(field=condition, reason=f"can be used with key, not with {selector}")
    if request.all is not UNSET and selector != "prefix":
        raise FieldInvalid(field="all", reason=f"can be used with prefix, not with {selector}")


def _tag_or_prefix_of(request: InvalidateRequest) -> bytes:
    """Raises FieldInvalid."""
    if request.tag is not UNSET:
        return encode_name("tag", request.tag)
    prefix = encode_name("prefix", request.prefix) if request.prefix else b""
    if len(prefix) < PREFIX_BYTES_MIN and request.all is not True:
        reason = (
            f"has {len(prefix)} bytes: a prefix of less than {PREFIX_BYTES_MIN} may match nearly every key, "
            "and needs all: true"
        )
        raise FieldInvalid(field="prefix", reason=reason)
    return prefix

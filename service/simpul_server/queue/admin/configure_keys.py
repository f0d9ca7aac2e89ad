"""Change the limits of single ordering keys, and pause or resume them."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import ADMINISTRATION
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    FieldInvalid,
    FieldMissing,
    KeyLimitsFull,
    SubscriptionRequired,
    SubscriptionUnknown,
    TopicInUse,
)
from simpul_server.limits import KEY_CHANGES_MAX
from simpul_server.queue.admin.configure import KeyConcurrency, Rate
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, DelayMs
from simpul_server.queue.refusals import refusal
from simpul_server.store.scripts.script_call import Script

CONFIGURE_KEYS = Script("queue.configure_keys")
_RESET = 0
_LIMITS = ("key_concurrency", "key_rate")
_PAUSE_FIELDS = ("paused", "paused_for_ms", "paused_until_ms")
_YEAR_10000_MS = 253_402_300_800_000


class KeyLimitsChange(msgspec.Struct, forbid_unknown_fields=True):
    """Limits that are not named stay as they are. null resets a limit, so that the topic's setting applies."""

    key: Name
    """The ordering key."""
    key_concurrency: KeyConcurrency | UnsetType | None = UNSET
    """Largest number of messages of this key in flight at one time."""
    key_rate: Rate | UnsetType | None = UNSET
    """Largest number of deliveries of this key in any window of the topic's `per_ms`."""
    paused: bool | UnsetType = UNSET
    """`true` stops the deliveries of this key, until it is resumed or until the end that one of the next fields gives.
    `false` resumes them."""
    paused_for_ms: DelayMs | UnsetType = UNSET
    """Pauses this key for so many milliseconds from now, which replaces an earlier pause. 0 resumes it."""
    paused_until_ms: Annotated[int, Meta(ge=0, lt=_YEAR_10000_MS)] | UnsetType = UNSET
    """Pauses this key until this time, in milliseconds since 1970. A time in the past resumes it."""


class ConfigureKeysRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which limits to change."""

    limits: Annotated[list[KeyLimitsChange], Meta(min_length=1, max_length=KEY_CHANGES_MAX)]
    """The changes, one for each ordering key."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    force: bool = False
    """Whether to set limits even for too many keys, or in a topic that delivers only to its subscriptions, as an import
    does."""
    request_id: RequestId | None = None


class KeysConfigured(msgspec.Struct):
    """The limits were changed."""

    topic: str
    limited_keys: int
    """Number of ordering keys that have limits of their own, or are paused."""


@operation(
    CHANGED,
    name="changeKeyLimits",
    memory=ADMINISTRATION,
    needs=(Need("queue:manage", "topic"),),
    proxy_rule="may_be_closed",
    errors=(KeyLimitsFull, SubscriptionRequired, SubscriptionUnknown, TopicInUse),
    examples=(
        Example(
            {"topic": "t", "limits": [{"key": "acme", "key_concurrency": 8, "key_rate": 100}]}, KeysConfigured("t", 1)
        ),
    ),
)
async def configure_keys(queues: QueueContext, request: ConfigureKeysRequest) -> KeysConfigured:
    """Give ordering keys limits of their own, or pause them. All changes are made, or none."""
    reply = await queues.topics.call(
        CONFIGURE_KEYS,
        queues.topics.get(request.topic, request.subscription),
        identity_of(CONFIGURE_KEYS.name, request, request.request_id),
        changes=_packed(request.limits),
        is_forced=1 if request.force else b"",
        pauses=_packed_pauses(request.limits),
    )
    if reply.code == "topic_in_use":
        reason = (
            f"raising key_concurrency from 1 would change the order of those with the key "
            f"{request.limits[reply.position].key!r}; if their order does not matter, set key_hold to while_running"
        )
        raise TopicInUse(topic=request.topic, reason=reason)
    if not reply.is_ok:
        raise refusal(reply, request.topic, request_id=request.request_id)
    return KeysConfigured(request.topic, reply.total)


def _packed(limits: list[KeyLimitsChange]) -> bytes:
    """The changes in the form that the script takes. Raises FieldInvalid and FieldMissing."""
    changes: dict[str, dict[str, str | int]] = {}
    for position, change in enumerate(limits):
        field = f"limits[{position}]"
        encode_name(f"{field}.key", change.key)
        if change.key in changes:
            raise FieldInvalid(field=f"{field}.key", reason="appears twice")
        named = msgspec.to_builtins(change)
        if named.keys().isdisjoint(_LIMITS + _PAUSE_FIELDS):
            raise FieldMissing(field=f"{field}.key_concurrency or {field}.key_rate or {field}.paused")
        changes[change.key] = {"key": change.key} | {name: named[name] or _RESET for name in _LIMITS if name in named}
    return msgspec.msgpack.encode(list(changes.values()))


def _packed_pauses(limits: list[KeyLimitsChange]) -> bytes:
    """The pauses in the form that the script takes, or nothing if none changes. Raises FieldInvalid."""
    pauses: dict[str, dict[str, int]] = {}
    for position, change in enumerate(limits):
        given = {"for_ms": change.paused_for_ms, "until_ms": change.paused_until_ms}
        ends = {name: value for name, value in given.items() if value is not UNSET}
        if len(ends) + (change.paused is False) > 1:
            reason = "may have only one of paused: false, paused_for_ms and paused_until_ms"
            raise FieldInvalid(field=f"limits[{position}]", reason=reason)
        if change.paused is False:
            pauses[change.key] = {"for_ms": 0}
        elif change.paused or ends:
            pauses[change.key] = ends
    return msgspec.msgpack.encode(pauses) if pauses else b""

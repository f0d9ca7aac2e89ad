"""List the ordering keys that have limits of their own, or are paused."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import ScriptAbsent, SubscriptionUnknown
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.topics import Topic
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

KEY_LIMITS = Script("queue.key_limits", priority=CallPriority.NEW_REQUEST)
KEY_PAUSES = Script("queue.key_pauses")
_SCAN_BOUNDARY = "0"
"""The cursor with which a scan of Redis begins and ends."""


class KeyLimitsRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the limits to show."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    key: Name | None = None
    """The only ordering key to show."""
    cursor: Annotated[str, Meta(max_length=15, pattern="^[0-9]*$")] = ""
    """Value of `cursor` in the previous page."""


class LimitedKey(msgspec.Struct):
    """The limits of an ordering key; null means that the topic's setting applies."""

    key: str
    key_concurrency: int | None
    """Largest number of messages of this key in flight at one time."""
    key_rate: int | None
    """Largest number of deliveries of this key in any window of the topic's `per_ms`."""
    paused: bool | UnsetType = UNSET
    """`true` if the deliveries of this key are paused. Given only then."""
    paused_until_ms: int | UnsetType = UNSET
    """When the pause ends, in milliseconds since 1970. Not given if it lasts until the key is resumed."""


class KeyLimitsPage(msgspec.Struct):
    """One page of the ordering keys that have limits of their own, or are paused."""

    limits: list[LimitedKey]
    """About 1000 keys at most, in no order. Any page may be empty, and a key may be on two pages."""
    cursor: str | None
    """Value of `cursor` for the next page; null on the last page."""
    now_ms: int | UnsetType = UNSET
    """The time of Redis, in milliseconds since 1970. Given only if the page has a pause that ends."""


@operation(
    SHOWN,
    name="listKeyLimits",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t"}, KeyLimitsPage([LimitedKey("acme", 8, 100)], None)),),
)
async def key_limits(queues: QueueContext, request: KeyLimitsRequest) -> KeyLimitsPage:
    """List the ordering keys that have limits of their own or are paused, page by page."""
    topic = queues.topics.get(request.topic, request.subscription)
    only_key = b"" if request.key is None else encode_name("key", request.key)
    await check_known(queues, topic)
    page = await queues.scripts.call(KEY_LIMITS, topic, cursor=int(request.cursor or _SCAN_BOUNDARY), key=only_key)
    keys = {row.key: LimitedKey(row.key, row.key_concurrency or None, row.key_rate or None) for row in page.limits}
    now_ms = await _add_pauses(queues, topic, keys) if keys else UNSET
    limits = [limited for limited in keys.values() if limited.key_concurrency or limited.key_rate or limited.paused]
    return KeyLimitsPage(limits, None if page.cursor == _SCAN_BOUNDARY else page.cursor, now_ms)


async def _add_pauses(queues: QueueContext, topic: Topic, keys: dict[str, LimitedKey]) -> int | UnsetType:
    """Marks those of the keys that are paused. Returns the time of Redis if any pause has an end."""
    try:
        reply = await queues.scripts.call(KEY_PAUSES, topic, ordering_keys=msgspec.msgpack.encode(list(keys)))
    except ScriptAbsent:  # an upgrade is not activated yet, so no key is paused
        return UNSET
    for pause in reply.pauses:
        keys[pause.key].paused = True
        keys[pause.key].paused_until_ms = pause.until_ms or UNSET
    return int(reply.now_ms) if any(pause.until_ms for pause in reply.pauses) else UNSET

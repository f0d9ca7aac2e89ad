"""Fields that several queue operations have."""

from typing import Annotated, Literal

from msgspec import Meta

from simpul_server.api.names import Name, encode_name
from simpul_server.limits import (
    CONSUME_BATCH_MAX,
    CONSUME_WAIT_MS_MAX,
    DELAY_MS_MAX,
    HEADERS_MAX,
    KEEP_FINISHED_MS_MAX,
    MAX_DELIVERIES_MAX,
    MESSAGE_TTL_MS_MAX,
    PRIORITY_MAX,
    QUEUE_MOVE_MAX,
    VISIBILITY_MS_MAX,
    VISIBILITY_MS_MIN,
)

TOPIC_DEFAULT = "default"
CONSUMER_DEFAULT = "anonymous"

DelayMs = Annotated[int, Meta(ge=0, le=DELAY_MS_MAX, description="Milliseconds before the message can be delivered.")]
DeliverAtMs = Annotated[
    int,
    Meta(
        ge=10**12,
        le=10**13,
        description="Time from which the message can be delivered, instead of `delay_ms`: milliseconds since 1970, by "
        "the clock of Redis. A time in the past means now.",
    ),
]
VisibilityMs = Annotated[
    int,
    Meta(
        ge=VISIBILITY_MS_MIN,
        le=VISIBILITY_MS_MAX,
        description="Milliseconds until an unacknowledged message is delivered again.",
    ),
]
Receipt = Annotated[
    str,
    Meta(min_length=1, max_length=600, description="Identifies one delivery. Each delivery has a receipt of its own."),
]
Priority = Annotated[
    int,
    Meta(
        ge=0,
        le=PRIORITY_MAX,
        description="From 0 to 9. 9 is delivered first, and within a priority the oldest message.",
    ),
]
TtlMs = Annotated[
    int,
    Meta(
        ge=1,
        le=MESSAGE_TTL_MS_MAX,
        description="Milliseconds after which the message is removed and no longer delivered. Without it, the topic's "
        "`retention_ms` applies.",
    ),
]
KeepFinishedMs = Annotated[
    int,
    Meta(
        ge=0,
        le=KEEP_FINISHED_MS_MAX,
        description="Milliseconds for which the message is kept after its end, with its result; 0 = not at all. "
        "Without it, the topic's setting applies.",
    ),
]
Coalesce = Annotated[
    bool,
    Meta(
        description="Whether to replace payload and headers of the undelivered messages that were also published with "
        "`coalesce`, for the same `key` and the same `task` in their data. If one of them is due at the same moment or "
        "has asked for the same wait, nothing is added, and the response has its id. "
        "Not with `id`, subscriptions, `/queue/batch` or `/atomic`."
    ),
]
MaxDelayMs = Annotated[
    int,
    Meta(
        ge=1,
        le=DELAY_MS_MAX,
        description="With `coalesce`: merge into a message that also has this field, and postpone it until `delay_ms` "
        "from now, but at most until this many milliseconds after its first publish.",
    ),
]
Headers = Annotated[
    dict[str, str], Meta(max_length=HEADERS_MAX, description="Headers for the consumer: strings by name.")
]
OwnMaxDeliveries = Annotated[
    int,
    Meta(
        ge=1,
        le=MAX_DELIVERIES_MAX,
        description="The message's own limit of deliveries, which replaces the topic's `max_deliveries`. It is stored, "
        "so it also applies to deliveries that time out. A redrive clears it.",
    ),
]
ConsumeMax = Annotated[int, Meta(ge=1, le=CONSUME_BATCH_MAX, description="Largest number of messages.")]
WaitMs = Annotated[int, Meta(ge=0, le=CONSUME_WAIT_MS_MAX, description="Milliseconds to wait if there is no message.")]
Ids = Annotated[list[Name], Meta(max_length=QUEUE_MOVE_MAX)]
MoveMax = Annotated[int, Meta(ge=1, le=QUEUE_MOVE_MAX, description="Largest number of messages.")]
MissedTicks = Literal["once", "skip", "all"]
"""What happens to missed ticks. `once`: one message is published for all of them. `skip`: ticks that are more than 10 s
late are dropped. `all`: one message is published for each."""

REQUEST_TEXTS = {
    "topic": "Name of the topic.",
    "subscription": "Subscription of the topic. Without it: the topic's own queue.",
    "id": "Id of the message. Without it, an id is generated. A message is not stored if its id is "
    "already in the topic, or was published within the topic's `dedup_ms`.",
    "key": "Ordering key. Messages with the same key are delivered one at a time, in order.",
    "notes": "Any JSON for what the JSON of the value cannot say, such as its time zones. It is returned beside the "
    "value, and counts towards the value's size.",
    "describe_duplicates": "Whether the response describes, in `existing`, the message that has each duplicate's id.",
}
RESPONSE_TEXTS = {
    "topic": "Name of the topic.",
    "id": "Id of the message.",
    "name": "Name of the schedule in its topic.",
    "purged": "Number of messages that were removed.",
    "headers": "Headers for the consumer: strings by name, next to the payload.",
    "key": REQUEST_TEXTS["key"],
    "notes": "The notes that were sent with the value, byte for byte.",
}
"""Meaning of a field in every request or response that has it, unless the field has its own description."""


def checked_ids(ids: list[str] | None) -> list[str]:
    """The ids without duplicates, because a message that is named twice would be moved twice. Raises FieldInvalid."""
    for position, message_id in enumerate(ids or ()):
        encode_name(f"ids[{position}]", message_id)
    return list(dict.fromkeys(ids or ()))

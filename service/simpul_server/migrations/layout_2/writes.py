"""What differs between layouts 2 and 3 of the data in Redis, as the writes that convert it. These functions are pure.

Holds, records of messages, settings, schedules, cache values and tags are the same in both. Each conversion leaves
converted data as it is, so an interrupted migration can begin again.
"""

import re
from collections.abc import Iterator

import msgspec

from simpul_server.keys import COUNTER_BITS, SUBSCRIPTION_MARK, Partition

LAYOUT = 2
RELEASED_SET = "0530dcaaebb8"
"""The script set of the release with this layout. The log of another cluster does not know it."""
MIGRATION_NOTICE = f"its data is being migrated from layout {LAYOUT}"
DELIVERIES = b"\1*"
"""A pattern for the fields of the hash `messages` that record deliveries."""

Write = tuple[bytes | str | int, ...]
"""A command, its one key, and its other arguments."""

_DELIVERY = re.compile(rb"\d+\.(\d+)[^\0]*")


def of_name(partition: Partition, key: bytes) -> Iterator[Write]:
    """The writes that follow from the existence of a key."""
    if key.startswith((partition.waiters, partition.waiter_info)) or key == partition.granted:
        yield "UNLINK", key  # these requests ended with their nodes
    for prefix in (partition.messages, partition.settings):
        if key.startswith(prefix):
            # Layout 3 lists every queue. As it is due, the owner of the partition finds out when it next needs work.
            queue = key.removeprefix(prefix)
            yield "ZADD", partition.due, 0, partition.ready + queue
            if SUBSCRIPTION_MARK not in queue:
                yield "SET", partition.settings + queue, "", "NX"


def of_delivery(key: bytes, field: bytes, record: bytes, generation: int) -> Iterator[Write]:
    """Adds the generation and the place in the queue. The time stays in milliseconds, as receipts have it."""
    if found := _DELIVERY.fullmatch(record):
        ms = found[1]
        yield "HSET", key, field, b"%s\0%d.%s000.%s" % (record, generation, ms[-3:], ms)


def of_outcome(key: bytes, packed: bytes) -> Iterator[Write]:
    """Converts the outcome of a grant, which is the only one with a token before a length of time."""
    try:
        kept = msgspec.msgpack.decode(packed)
    except (msgspec.DecodeError, UnicodeDecodeError):
        return  # it has the packed settings of a topic
    match kept:
        case [fingerprint, ["ok", int(token), int(ttl_ms), *_], *_] if 1 < ttl_ms < 1 << COUNTER_BITS < token:
            yield "SET", key, msgspec.msgpack.encode([fingerprint, ["ok", token, ttl_ms, ""]]), "XX", "KEEPTTL"


def quarantine_key(partition: Partition) -> bytes:
    """During a quarantine, layout 2 has its end and the token counter here, and no key `tokens`."""
    return partition.fence.removesuffix(b"fence") + b"quarantine"


def of_counters(partition: Partition, tokens: bytes | None, quarantine: bytes | None) -> Iterator[Write]:
    """Layout 2 counts the last token, layout 3 the next one. A repeat only skips a token."""
    if counted := tokens or quarantine:
        *ends_at, last = counted.split()
        yield "SET", partition.tokens, b" ".join([*ends_at, b"%d" % (int(last) + 1)])
        yield "DEL", quarantine_key(partition)

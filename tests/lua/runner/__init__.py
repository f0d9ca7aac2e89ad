"""Calls scripts the way a node does, by the names their headers declare, and moves time without waiting.

Every call runs as a Redis user who may touch the keys in KEYS and no others, so that a script which builds a key
name by itself fails whatever test it appears in.
"""

from tests.lua.runner.base import (
    CHANNEL,
    CLUSTER_ID,
    COUNTER_BITS,
    GENERATION,
    HANDED,
    KEEP_MS,
    KEYS,
    QUARANTINE_MS,
    SESSION,
    SESSION_MS,
    WAKE_CHANNEL,
    Reply,
    now_ms,
    out_of_memory,
    published_on,
)
from tests.lua.runner.caches import CacheCalls
from tests.lua.runner.locks import Ending, Event, LockCalls, detail, in_redis, tokens_of, waiter_of
from tests.lua.runner.queues import (
    CLAIM_MS,
    Delivered,
    Message,
    QueueCalls,
    as_sent,
    deliveries_of,
    delivery_named,
    pack,
)

__all__ = [
    "CHANNEL",
    "CLAIM_MS",
    "CLUSTER_ID",
    "COUNTER_BITS",
    "GENERATION",
    "HANDED",
    "KEEP_MS",
    "KEYS",
    "QUARANTINE_MS",
    "SESSION",
    "SESSION_MS",
    "WAKE_CHANNEL",
    "Delivered",
    "Ending",
    "Event",
    "Message",
    "Reply",
    "Runner",
    "as_sent",
    "deliveries_of",
    "delivery_named",
    "detail",
    "in_redis",
    "now_ms",
    "out_of_memory",
    "pack",
    "published_on",
    "tokens_of",
    "waiter_of",
]


class Runner(LockCalls, QueueCalls, CacheCalls):
    """One partition of one server, and all calls that a node would make there."""

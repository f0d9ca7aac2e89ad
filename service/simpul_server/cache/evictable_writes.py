"""Writes of evictable values. They are never refused for lack of memory: they are skipped, and remove the old value."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Annotated, Literal

from msgspec import Meta

from simpul_server.cache.context import CacheContext
from simpul_server.error_registry import StoreNearlyFull, StoreOutOfMemory
from simpul_server.keys import Partition
from simpul_server.store.script_call import Script
from simpul_server.store.script_reply import Reply

Skipped = Annotated[
    Literal[True],
    Meta(description="Redis had no room for this evictable value. The key has no value now, and `version` is 0."),
]


async def write_or_skip(
    caches: CacheContext, script: Script, partition: Partition, size_bytes: int, call: Callable[..., Awaitable[Reply]]
) -> Reply:
    """Write evictable values of this total size. `call(script, **arguments)` calls the script that stores them. With
    `skip`, it need not send the values.
    """
    if not caches.scripts.accepts(script, "evictable"):
        return await call(script)  # the scripts of 0.4.0 are active, and store ordinary values
    if caches.evictor.has_room(partition, size_bytes):
        with suppress(StoreNearlyFull, StoreOutOfMemory):
            return await call(script, evictable=1)
    return await call(script._replace(needs_memory=False), skip=1)

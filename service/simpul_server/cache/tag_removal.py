"""Remove all values that were stored with a tag."""

from typing import NamedTuple

from simpul_server.cache.context import CacheContext
from simpul_server.cache.tag_sweeper import REMOVE_TAGGED
from simpul_server.keys import Place
from simpul_server.limits import REMOVED_MAX
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.multi_call_requests import Changes, all_at_once
from simpul_server.store.scripts.script_call import Script

BEGIN_TAG_REMOVAL = Script("cache.begin_tag_removal", priority=CallPriority.BULK)

TAGGED_PER_CALL = 250
"""The most values that one call removes. Redis needs about 0.1 ms to free a value of 1 MiB, and does nothing
else meanwhile.
"""


class TagRemoval(NamedTuple):
    removed: int
    has_more: bool
    """Whether further values have the tag. A request removes at most REMOVED_MAX in each partition."""


async def remove_tagged(caches: CacheContext, tag: bytes) -> TagRemoval:
    """Remove the values with a tag. They may be in any partition, so each partition is asked for them."""
    results = await all_at_once(_remove_in(caches, Place(partition, tag)) for partition in caches.keys.partitions)
    return TagRemoval(sum(result.removed for result in results), any(result.has_more for result in results))


async def _remove_in(caches: CacheContext, place: Place) -> TagRemoval:
    tagged = await caches.scripts.call(BEGIN_TAG_REMOVAL, place, max=REMOVED_MAX)
    removed = 0
    with Changes() as changes:
        for start in range(0, len(tagged.names), TAGGED_PER_CALL):
            names = tagged.names[start : start + TAGGED_PER_CALL]
            entry_keys = [place.partition.cache + name for name in names]
            reply = await caches.scripts.call(REMOVE_TAGGED, place, keys=entry_keys, items=names)
            removed += reply.removed
            changes.note()
            caches.removed(entry_keys)
    return TagRemoval(removed, has_more=tagged.count > len(tagged.names))

"""Group dead letters by their error. No index is kept: the letters are read page by page on each request."""

from collections.abc import AsyncGenerator, Container
from contextlib import aclosing
from heapq import nlargest
from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.limits import DEAD_GROUPS_MAX, DEAD_LETTERS_GROUPED_MAX
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.admin.whereabouts import Whereabouts
from simpul_server.queue.context import QueueContext
from simpul_server.queue.elsewhere import Elsewhere
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.misfits import unmarked
from simpul_server.queue.topics import Topic
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

DEAD_GROUPS = Script("queue.dead_groups", priority=CallPriority.NEW_REQUEST)
_IDS_SHOWN = 5
_NO_SUCH_ID = "\x1f"
_TRACKED_MAX = 100 * DEAD_GROUPS_MAX
"""Letters of further groups count as `others`, so that errors which all differ take little memory."""

GroupName = Annotated[str, Meta(min_length=12, max_length=12)]


class DeadGroupsRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Whose dead letters to group."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None


class DeadGroup(msgspec.Struct):
    """Dead letters with the same reason and error, apart from numbers, ids and email addresses."""

    group: str
    """Name of the group, for /queue/redrive and /queue/purge."""
    reason: str
    """Reason why the newest is a dead letter."""
    error: str
    """Last error of the newest; empty if no consumer reported one."""
    count: int
    """Number of dead letters."""
    first_ms: int
    """When the oldest became a dead letter, in milliseconds since 1970."""
    last_ms: int
    """When the newest became a dead letter, in milliseconds since 1970."""
    ids: list[str]
    """Ids of the five newest, newest first."""


class DeadGroups(msgspec.Struct):
    """The dead letters of a topic by their error."""

    groups: list[DeadGroup]
    """The largest groups, largest first."""
    others: int
    """Number of examined letters in further groups."""
    total: int
    """Number of dead letters."""
    examined: int
    """Number of dead letters that were grouped. If there are very many, these are the oldest."""
    elsewhere: Elsewhere | UnsetType = UNSET
    """Given if the request may have missed messages that are in another queue."""


_GROUP = DeadGroup(
    "3f1c0a9be274", "max_deliveries", "KeyError: 'customer'", 1, 1_763_890_300_000, 1_763_890_300_000, ["order-17"]
)


@operation(
    SHOWN,
    name="groupDeadLetters",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t"}, DeadGroups([_GROUP], 0, 1, 1)),),
)
async def dead_groups(queues: QueueContext, request: DeadGroupsRequest, caller: Caller) -> DeadGroups:
    """Group the dead letters of a topic by their error."""
    groups: dict[str, DeadGroup] = {}
    async for page in _pages(queues, queues.topics.get(request.topic, request.subscription)):
        for part in page.groups:
            if part.group not in groups and len(groups) < _TRACKED_MAX:
                groups[part.group] = DeadGroup(part.group, "", "", 0, part.first_ms, 0, [])
            if group := groups.get(part.group):
                ids = part.ids.split("\0")
                group.reason, group.error, group.last_ms = part.reason, unmarked(part.error)[0], part.last_ms
                group.count += len(ids)
                group.ids = [*reversed(ids), *group.ids][:_IDS_SHOWN]
    largest = nlargest(DEAD_GROUPS_MAX, groups.values(), key=lambda group: group.count)
    elsewhere = await Whereabouts(queues, request.topic, request.subscription, caller.access).of_state("dead")
    return DeadGroups(largest, page.next - sum(group.count for group in largest), page.total, page.next, elsewhere)


async def ids_in_group(
    queues: QueueContext, topic: Topic, group: str, limit: int, excluded: Container[str] = ()
) -> list[str]:
    """Ids of the oldest dead letters of a group. Raises SubscriptionUnknown.

    For an empty group it returns an id that no message has. To a script no ids would mean all, and it must still be
    called, because it has the first outcome of a retried request.
    """
    ids: list[str] = []
    async with aclosing(_pages(queues, topic)) as pages:
        async for page in pages:
            for part in page.groups:
                if part.group == group:
                    ids += (message_id for message_id in part.ids.split("\0") if message_id not in excluded)
            if len(ids) >= limit:
                break
    return list(dict.fromkeys(ids))[:limit] or [_NO_SUCH_ID]


async def _pages(queues: QueueContext, topic: Topic) -> AsyncGenerator[Reply, None]:
    """At least one page."""
    offset = 0
    while True:
        page = await queues.scripts.call(DEAD_GROUPS, topic, offset=offset)
        if not page.total:
            await check_known(queues, topic)
        yield page
        offset = page.next
        if offset >= min(page.total, DEAD_LETTERS_GROUPED_MAX):
            return

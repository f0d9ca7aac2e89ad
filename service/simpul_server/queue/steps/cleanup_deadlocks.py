"""Ends a parent's wait for its child's cleanup if that cleanup may in turn wait for the parent.

A waiting parent keeps its ordering key and its place in the topic, and a job below the cleanup may need either.
A job that calls a child or `result()` says what it waits for. Any other wait is inferred by `check_cleanup_wait`.
"""

import logging
from typing import NamedTuple

from msgspec import UNSET, UnsetType

from simpul_server.limits import DEADLOCK_SUSPECTED_MS
from simpul_server.queue.context import QueueContext
from simpul_server.queue.steps.child_batch import BlockedChild, ChildBatch
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.duties")

UNCOUNTED_FIELD = b"\x10"
CHECK_CLEANUP_WAIT = Script("queue.check_cleanup_wait")
FIND_BLOCKED_JOB = Script("queue.find_blocked_job")
FIND_KEY_HOLDER = Script("queue.find_key_holder")
FIND_PARENT = Script("queue.find_parent", rank=Rank.ENDING)
STOP_AWAITING_CLEANUP = Script("queue.stop_awaiting_cleanup")
_LEVELS_MAX = 100


class JobAddress(NamedTuple):
    queue: str
    """The name of its topic or subscription in keys."""
    id: str


async def check_ordering_keys(
    queues: QueueContext, caller: JobAddress, children_topic: str, batch: ChildBatch, *, at_once: bool
) -> BlockedChild | UnsetType:
    """End the wait at once if a deadlock is certain, and otherwise after a minute. Returns the child to warn of."""
    blocked = await batch.find_blocked(at_once=at_once)
    if blocked is None:
        return UNSET
    cleanup, ancestors = await _nearest_cleanup(queues.scripts, queues.topics, caller)
    is_certain = blocked.slots == 1 and JobAddress(children_topic, blocked.holder) in ancestors
    if cleanup and (is_certain or blocked.is_overdue):
        await _stop_awaiting(queues, cleanup)
    return BlockedChild(blocked.id, blocked.key, blocked.holder) if blocked.is_overdue else UNSET


async def check_result_wait(queues: QueueContext, caller: JobAddress, awaited: JobAddress) -> None:
    """Apply the rule of `check_ordering_keys` to a job whose result the caller awaits."""
    if not queues.scripts.has(FIND_KEY_HOLDER):
        return
    blocked = await queues.scripts.call(FIND_KEY_HOLDER, queues.topics.stored_as(awaited.queue), id=awaited.id)
    if not blocked.holder:
        return
    cleanup, ancestors = await _nearest_cleanup(queues.scripts, queues.topics, caller)
    is_certain = blocked.slots == 1 and JobAddress(awaited.queue, blocked.holder) in ancestors
    if cleanup:
        await _stop_awaiting(queues, cleanup, 0 if is_certain else blocked.published_ms + DEADLOCK_SUSPECTED_MS)


async def check_full_topic(queues: QueueContext, caller: JobAddress, children_topic: str, since_ms: int) -> None:
    """End the wait if the topic of a job above the cleanup has admitted no child for a minute."""
    if children_topic == caller.queue:  # there the caller lends its own place
        return
    cleanup, ancestors = await _nearest_cleanup(queues.scripts, queues.topics, caller)
    if cleanup and any(ancestor.queue == children_topic for ancestor in ancestors):
        await _stop_awaiting(queues, cleanup, since_ms + DEADLOCK_SUSPECTED_MS)


async def check_cleanup_wait(scripts: Scripts, topics: Topics, topic: Topic, child_id: str) -> None:
    """End the wait for a cleanup that waits, if an ancestor's key blocks a job that the cleanup may have caused."""
    waiting = await scripts.call(CHECK_CLEANUP_WAIT, topic, id=child_id)
    if not waiting.is_ok or not waiting.cleanup:
        return
    _, ancestors = await _nearest_cleanup(scripts, topics, JobAddress(topic.name_in_keys.decode(), waiting.cleanup))
    for ancestor in ancestors:
        ancestor_topic = topics.stored_as(ancestor.queue)
        blocked = await scripts.call(
            FIND_BLOCKED_JOB, ancestor_topic, id=ancestor.id, from_ms=waiting.from_ms, to_ms=waiting.to_ms
        )
        if blocked.id:
            await scripts.call(STOP_AWAITING_CLEANUP, topic, id=waiting.cleanup)
            log.warning(
                "the job %r of %r no longer waits for the cleanup %r of %r, because that cleanup may be waiting for "
                "the job %r, which needs the same ordering key. Do not let a cleanup wait for such a job",
                ancestor.id,
                ancestor_topic.name,
                waiting.cleanup,
                topic.name,
                blocked.id,
            )
            return


async def _nearest_cleanup(
    scripts: Scripts, topics: Topics, job: JobAddress
) -> tuple[JobAddress | None, list[JobAddress]]:
    """The first cleanup among a job and its ancestors, and the jobs above that cleanup."""
    if not scripts.has(FIND_PARENT):
        return None, []
    cleanup, ancestors = None, []
    for _ in range(_LEVELS_MAX):
        reply = await scripts.call(FIND_PARENT, topics.stored_as(job.queue), id=job.id)
        if reply.is_cleanup and cleanup is None:
            cleanup = job
        if not reply.id:
            break
        job = JobAddress(reply.queue, reply.id)
        if cleanup:
            ancestors.append(job)
    return cleanup, ancestors


async def _stop_awaiting(queues: QueueContext, cleanup: JobAddress, not_before_ms: int = 0) -> None:
    topic = queues.topics.stored_as(cleanup.queue)
    await queues.scripts.call(STOP_AWAITING_CLEANUP, topic, id=cleanup.id, not_before_ms=not_before_ms)

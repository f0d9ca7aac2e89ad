"""Cancels and awaits the children of a job in a saga that has ended (lua/queue/lib/jobs/wind_down.lua).

A first pass cancels all children. A second one stops at the first child that has not settled, and the next check
continues there. Every call can be repeated, and a check that fails is due again.

* A wind-down polls at least every 10 s. The end of a batch, or of a child's wind-down, only brings the next check
  forward. The wind-down must also finish when no notification comes, as after an import or the deletion of the
  children's topic.
* A wind-down first marks all children of a step as already published, so that a delayed request from the parent's
  worker cannot add a child afterwards.
* A wind-down also visits the children of steps that have finished. Those children may be dead letters, or may be
  running again after a redrive.
* A dead child carries the mark "undone" itself. A redrive must skip a child whose parent was undone. With the mark, one
  script can decide that, even if the parent is gone.
"""

import msgspec

from simpul_server.queue.jobs.wind_down import WIND_DOWN_FIELD, AwaitedJob, Group, wind_down_of
from simpul_server.queue.steps.child_batch import SCHEDULE_CHECK, STOP_CHILDREN, parent_name
from simpul_server.queue.steps.saga_waits import JobAddress, SagaWaits, address_in
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_call import Script

ADVANCE_WIND_DOWN = Script("queue.advance_wind_down")
_PAGES_PER_CHECK_MAX = 10
"""The other topics of the partition wait meanwhile."""


async def check_wind_down(sagas: SagaWaits, topic: Topic, job_id: str, packed: bytes, *, claimed_until: int) -> None:
    """Raises what the store raises."""
    scripts, topics, job = sagas.scripts, sagas.topics, address_in(topic, job_id)
    never_waits = await sagas.never_waits(job)
    wind_down = wind_down_of(packed)
    progress, total = wind_down.progress, sum(group.count for group in wind_down.groups)
    progress.awaited = None
    for _ in range(_PAGES_PER_CHECK_MAX):
        if progress.settled >= total or progress.awaited:
            break
        position = progress.stopped if progress.stopped < total else progress.settled
        group, offset = _locate(wind_down.groups, position)
        page = await scripts.call(
            STOP_CHILDREN,
            topics.get(group.topic),
            stem=group.stem,
            topic_name=group.topic,
            parent=parent_name(topic, job_id, group.step),
            is_concluded=b"" if group.step else 1,
            count=group.count,
            offset=offset,
            undoes=1 if wind_down.undoes else b"",
            supersedes=1 if wind_down.supersedes else b"",
            awaits_missing=1 if group.step and claimed_until < wind_down.grace_until_ms else b"",
            never_waits=1 if never_waits else b"",
        )
        progress.stopped = max(progress.stopped, position + page.stopped)
        if position == progress.settled:
            progress.settled += page.settled
            progress.has_dead |= bool(page.has_dead)
            if page.awaited_id and progress.stopped == total:
                progress.awaited = AwaitedJob(page.awaited_topic or group.topic, page.awaited_id)
    reply = await scripts.call(
        ADVANCE_WIND_DOWN,
        topic,
        id=job_id,
        revision=wind_down.revision,
        claimed_until=claimed_until,
        progress=msgspec.msgpack.encode(progress),
    )
    if reply.is_ok and reply.is_overdue and progress.awaited and not never_waits:
        await sagas.warn_of_long_wait(job, JobAddress(progress.awaited.topic, progress.awaited.id))
    if reply.is_ok and reply.waiter:
        queue, parent_id, _ = reply.waiter.rsplit("\0", 2)
        await scripts.call(SCHEDULE_CHECK, topics.stored_as(queue), check=WIND_DOWN_FIELD + parent_id.encode())


def _locate(groups: list[Group], position: int) -> tuple[Group, int]:
    """The group of a child and its position in that group. Both positions count from the end."""
    for group in reversed(groups):
        if position < group.count:
            return group, position
        position -= group.count
    raise IndexError(position)

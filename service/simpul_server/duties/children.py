"""Connects children with their parent, which may be in another partition (lua/queue/lib/steps/child_checks.lua).

A check wakes the parent if its children have ended, releases them if it has their outcomes, and cancels them if it is
gone. Every call can be repeated, and a check that fails is due again.
"""

import asyncio
from collections.abc import Sequence

import msgspec

from simpul_server.duties.child_waits import UNCOUNTED_FIELD, check_child_wait
from simpul_server.duties.wind_downs import check_wind_down
from simpul_server.limits import JOBS_AT_ONCE_MAX
from simpul_server.queue.jobs.cancel import CANCEL
from simpul_server.queue.jobs.wind_down import WIND_DOWN_FIELD
from simpul_server.queue.steps.child_batch import CHECK_PARENT, SCHEDULE_CHECK
from simpul_server.queue.steps.outcomes import STEM_LENGTH
from simpul_server.queue.steps.saga_waits import SagaWaits
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

RELEASE_CHILDREN = Script("queue.release_children")
_CANCELS_AT_ONCE_MAX = 25


class _Batch(msgspec.Struct):
    """See lua/queue/lib/steps/children.lua."""

    check: str = ""
    parents: dict[str, bool] = {}
    positions: int = 0
    released: int = 0
    has_ended: bool = False


class ChildSupervisor:
    def __init__(self, scripts: Scripts, topics: Topics) -> None:
        self._scripts = scripts
        self._topics = topics
        self._sagas = SagaWaits(scripts, topics)
        self._failures = FailureLog("checking child jobs")

    async def check(self, topic: Topic, claims: Sequence[tuple[bytes, int, bytes]]) -> None:
        """Do the checks that queue.process_due has claimed in this topic."""
        await asyncio.gather(*(self._check(topic, *claim) for claim in claims))

    async def _check(self, topic: Topic, check: bytes, claimed_until: int, packed: bytes) -> None:
        with self._failures.attempt(f"{check[1:].decode()!r} in {topic.name}"):
            if check.startswith(WIND_DOWN_FIELD):
                job_id = check[1:].decode()
                await check_wind_down(self._sagas, topic, job_id, packed, claimed_until=claimed_until)
            elif check.startswith(UNCOUNTED_FIELD):
                await check_child_wait(self._sagas, topic, check[1:].decode())
            else:
                await self._check_batch(topic, check.decode(), claimed_until, packed)

    async def _check_batch(self, topic: Topic, check: str, claimed_until: int, packed: bytes) -> None:
        batch = msgspec.msgpack.decode(packed, type=_Batch) if packed else _Batch()
        stem, children_topic = check[1 : 1 + STEM_LENGTH], check[1 + STEM_LENGTH :]
        released: int | bytes = b""
        if batch.check != check:  # this is the parent's queue
            await self._scripts.call(SCHEDULE_CHECK, self._topics.get(children_topic), check=check)
        elif "waiting" not in (states := [await self._check_parent(batch, parent) for parent in batch.parents]):
            released = await self._release(topic, stem, batch, is_orphaned="collected" not in states)
        await self._scripts.call(SCHEDULE_CHECK, topic, check=check, claimed_until=claimed_until, released=released)

    async def _check_parent(self, batch: _Batch, parent: str) -> str:
        queue, job_id, step = parent.rsplit("\0", 2)
        wakes = 1 if batch.has_ended else b""
        reply = await self._scripts.call(
            CHECK_PARENT, self._topics.stored_as(queue), id=job_id, name=step, check=batch.check, wakes=wakes
        )
        return "gone" if reply.code == "subscription_unknown" else str(reply.state)

    async def _release(self, topic: Topic, stem: str, batch: _Batch, *, is_orphaned: bool) -> int:
        """Release one page, and return how many children are then released. The last ones go first, because cancelling
        an earlier child of an ordering key would start the next."""
        end = batch.positions - batch.released
        first = max(end - JOBS_AT_ONCE_MAX, 0)
        reply = await self._scripts.call(
            RELEASE_CHILDREN, topic, stem=stem, first=first, last=end - 1, is_orphaned=1 if is_orphaned else b""
        )
        orphans = reply.orphans[::-1]
        for start in range(0, len(orphans), _CANCELS_AT_ONCE_MAX):
            ids = orphans[start : start + _CANCELS_AT_ONCE_MAX]
            await asyncio.gather(*(self._scripts.call(CANCEL, topic, id=child_id) for child_id in ids))
        return batch.positions - first

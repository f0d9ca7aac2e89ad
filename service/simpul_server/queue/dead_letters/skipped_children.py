"""Finds the descendants of redriven jobs that will stay dead, so that the response does not claim too much.

A parent's next run redrives its children (`dead_children.py`), which is after the response. This only predicts it.
"""

from collections.abc import Iterator

from msgspec import UNSET

from simpul_server.api.scope import Access
from simpul_server.errors import SimpulError
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.settings import unpack
from simpul_server.queue.admin.whereabouts import read_located
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.dead_children import candidate_ids
from simpul_server.queue.dead_letters.skipped_jobs import RedriveNotes, SkippedJob, predicted_skip
from simpul_server.queue.elsewhere import may_see
from simpul_server.queue.jobs.find import FIND
from simpul_server.queue.records import job_of
from simpul_server.queue.steps.journal import Journal, decode_journal
from simpul_server.queue.steps.outcomes import Children
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Reply

_READS_MAX = 300
"""The most journals and lists of children that one request reads, because the response waits for each."""


class SkippedChildren:
    """Serves one redrive."""

    def __init__(self, queues: QueueContext, access: Access) -> None:
        self.found: list[tuple[str, SkippedJob]] = []
        """Each with the name of its topic."""
        self._queues = queues
        self._access = access
        self._reads_left = _READS_MAX
        self._is_complete = True

    async def search(self, notes: RedriveNotes) -> None:
        """A store error only shortens the search, because the parents are already redriven."""
        try:
            for journal in notes.moved_journals:
                await self._search_below(decode_journal(journal.encode()))
            for topic, parent_id in notes.parents:
                if parent := await self._read(topic, parent_id):
                    await self._search_below(decode_journal(parent.journal))
        except SimpulError:
            self._is_complete = False

    def warnings(self) -> Iterator[str]:
        if self.found:
            yield (
                f"{len(self.found)} descendant(s) of the redriven jobs stay dead, so those jobs get the same failures "
                "again. To start new children, redrive such a job with restart."
            )
        for topic, child in self.found:
            if may_see(self._access, topic):
                yield f"The first is {child.id!r} of topic {topic!r}: {child.detail}"
                break
        if not self._is_complete:
            yield "Not all children of the redriven jobs were checked. One whose work may be undone stays dead."

    async def _search_below(self, journal: Journal) -> None:
        for step in journal.steps:
            children = step.children
            if children is UNSET or children.return_failures:
                continue
            if children.failures or step.state != "done":
                await self._search_among(children)

    async def _search_among(self, children: Children) -> None:
        topic = self._queues.topics.get(children.topic)
        if not self._may_read():
            return
        for child_id, located in (await read_located(self._queues, topic, candidate_ids(children))).items():
            child = await self._read_letter(topic, child_id, located.moved_id) if located.is_dead else None
            if child is None:
                continue
            journal = decode_journal(child.journal)
            if skipped := predicted_skip(child_id, job_of(child.job), journal, child.order_skip):
                self.found.append((topic.name, skipped))
            else:
                await self._search_below(journal)

    async def _read_letter(self, topic: Topic, job_id: str, moved_id: str) -> Reply | None:
        """A dead letter takes its journal along to the dead-letter topic."""
        found = await self._read(topic, job_id)
        if found is None or found.state == "dead":
            return found
        destination = unpack((await self._queues.topics.call(INSPECT, topic)).settings).dead_letter_topic
        return await self._read(self._queues.topics.get(destination), moved_id) if destination else None

    async def _read(self, topic: Topic, job_id: str) -> Reply | None:
        if not self._may_read():
            return None
        reply: Reply = await self._queues.scripts.call(FIND, topic, id=job_id.encode())
        return reply if reply.is_ok else None

    def _may_read(self) -> bool:
        self._reads_left -= 1
        self._is_complete &= self._reads_left >= 0
        return self._is_complete

"""Connects imported jobs with the children that they wait for. An export has only the parent's step."""

from contextlib import suppress

from msgspec import UNSET, UnsetType

from simpul_server.api.scope import Access
from simpul_server.error_registry import JournalFull
from simpul_server.queue.context import QueueContext
from simpul_server.queue.jobs.find_batch import FIND_BATCH
from simpul_server.queue.steps.child_batch import ChildBatch
from simpul_server.queue.steps.journal import ImportedJournal
from simpul_server.queue.steps.outcomes import Children
from simpul_server.queue.topics import Topic


def open_children(journal: ImportedJournal | UnsetType) -> dict[str, Children]:
    """The children that a job has not collected, by the name of their step."""
    steps = [] if journal is UNSET else journal.steps
    return {step.name: step.children for step in steps if step.children is not UNSET and step.state == "waiting"}


async def link_children(
    queues: QueueContext, topic: Topic, job_id: str, journal: ImportedJournal | UnsetType, access: Access
) -> None:
    """Open their batches again, so that the job's end cancels them, also those that are imported later.

    A batch that exists stays with its parent, of which this job may be a copy. Without the scope for the children's
    topic, the job's next run opens the batch.
    """
    for name, children in open_children(journal).items():
        if access.allows("queue:publish", children.topic):
            found = await queues.scripts.call(FIND_BATCH, queues.topics.get(children.topic), name=children.stem)
            if not found.is_ok:
                with suppress(JournalFull):  # the job gets this error when it collects the results
                    await ChildBatch(queues, topic, job_id, name, children).collect(UNSET)

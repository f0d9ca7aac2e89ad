"""Stores the call that the cluster enqueues if the job fails."""

from __future__ import annotations

from simpul.api_types import OnFailureRequest
from simpul.queue.failure import Reject
from simpul.steps.journal import Journal
from simpul.steps.run import Activity
from simpul.tasks.functions import TaskCall
from simpul.tasks.origin import message_of, origin_of
from simpul.transport.call import Flow, call


def store_cleanup(journal: Journal, cleanup: Activity, task_call: TaskCall) -> Flow[None]:
    run, name, topic = journal.run, cleanup.name, journal.run.attempt.message.topic
    try:
        if (origin := origin_of(task_call)) and origin.topic.name != topic:
            raise ValueError(
                f"A cleanup has the topic of its job, here {topic}, and {task_call.task} has {origin.topic.name}. "
                f"Use a task of {topic}, which may enqueue the other."
            )
        stored = yield from journal.reserve_cleanup(cleanup)
        if stored is None:
            request = OnFailureRequest(name=name, message=message_of(task_call, topic, run.client), **journal.delivery)
            writing = journal.writer.write(call(request), f"cleanup {name} cannot be stored")
            yield from journal.writer.submit(cleanup, writing)
        elif stored.released:
            raise Reject(f"cleanup {name} was released when the job failed. Redrive the job with restart")
        run.pitfalls.has_cleanup = True
    finally:
        run.end(cleanup)

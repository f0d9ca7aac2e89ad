"""Stores the call that the cluster enqueues if the job fails, and finds out whether such a call awaits a job."""

from __future__ import annotations

from simpul.api_types import OnFailureRequest
from simpul.common.payload.values import json_of
from simpul.queue.failure import Reject
from simpul.queue.message import Attempt
from simpul.queue.publish_span import cleanup_named
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.delivery import is_stored_in_saga
from simpul.steps.steps import Steps
from simpul.tasks.functions import TaskCall
from simpul.tasks.origin import message_of, origin_of
from simpul.transport.call import Flow, call


def store_cleanup(steps: Steps, cleanup: Activity, task_call: TaskCall) -> Flow[None]:
    run, topic = steps.run, steps.run.attempt.message.topic
    try:
        if (origin := origin_of(task_call)) and origin.topic.name != topic:
            raise ValueError(
                f"A cleanup has the topic of its job, here {topic}, and {task_call.task} has {origin.topic.name}. "
                f"Use a task of {topic}, which may enqueue the other."
            )
        stored = yield from steps.reserve_cleanup(cleanup, json_of(task_call))
        name = cleanup.name
        if stored is None:
            message = message_of(task_call, topic, run.client, cleanup_named(name))
            request = OnFailureRequest(name=name, message=message, **steps.journal.receipt_fields)
            writing = steps.journal.writer.write(call(request), f"cleanup {name} cannot be stored")
            yield from steps.journal.writer.submit(cleanup, writing)
            steps.cleanups.on_stored(name)
        elif stored.released:
            raise Reject(f"cleanup {name} was released when the job failed. Redrive the job with restart")
        run.attempt.is_in_saga = True
        run.delivery.has_cleanup |= steps.cleanups.is_held(name)
    finally:
        run.steps.end(cleanup)


def may_precede_cleanup(attempt: Attempt) -> Flow[bool]:
    """Whether a cleanup may wait for the job's end. A child without steps has not learned that from its journal."""
    if attempt.is_in_saga or attempt.cleanup_of:
        return True
    return "parent-id" in attempt.message.headers and (yield from is_stored_in_saga(attempt))

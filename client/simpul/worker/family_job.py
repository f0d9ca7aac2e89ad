"""Identifies the calling job to a node, so that the node can keep it from deadlocking with a waiting ancestor."""

from simpul.queue.publishing import FamilyJob
from simpul.steps.running_job import current_run


def current_family_job() -> FamilyJob | None:
    """The calling job, if it is a cleanup or a child."""
    if (run := current_run()) is None:
        return None
    message = run.attempt.message
    is_in_family = "cleanup-of" in message.headers or "parent-id" in message.headers
    return FamilyJob(message.topic, message.id) if is_in_family else None

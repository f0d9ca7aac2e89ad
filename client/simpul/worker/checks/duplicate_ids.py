"""Warns of duplicates that the caller did not intend: the id of the running job, or that of a cancelled one."""

from __future__ import annotations

import logging
from collections.abc import Sequence

import msgspec

from simpul.api_types import FindRequest, Found, OutgoingMessage
from simpul.common.warn_once import has_warned, warn_once
from simpul.error import SimpulError
from simpul.queue.publishing import FinishedDuplicate, Published
from simpul.steps.running_job import current_run
from simpul.transport.call import Flow, call

_LOOKUPS_MAX = 3
"""For each call, because a correct program may repeat many ids of jobs that are done."""
_WARNING = (
    "Job %r of %s was not enqueued for its new time, because the cancelled job with that id is still kept. Use a new "
    "id, or first remove the old job with topic.purge(ids=[...])."
)
_log = logging.getLogger("simpul")


def warn_of_duplicates(topic: str, messages: Sequence[OutgoingMessage], results: Sequence[Published]) -> Flow[None]:
    for result in results:
        if result.duplicate:
            warn_of_own_id(topic, result.id)
    yield from _warn_of_cancelled(topic, messages, results)


def warn_of_own_id(topic: str | None, duplicate_id: str) -> None:
    """Logs each case, because each is a loop that has ended."""
    run = current_run()
    if run is not None and (run.attempt.message.topic, run.attempt.message.id) == (topic, duplicate_id):
        _log.warning(
            "Job %r of %s enqueued its own id, which is still in use, so no successor was stored. Give each successor "
            "a new id, for example with the number of its round. If you want no successor, skip the call when the id "
            "is current_job().id.",
            duplicate_id,
            topic,
        )


def _warn_of_cancelled(topic: str, messages: Sequence[OutgoingMessage], results: Sequence[Published]) -> Flow[None]:
    """The caller may have tried to move a kept job by cancelling it and enqueuing its id again."""
    ids = [
        result.id
        for message, result in zip(messages, results, strict=True)
        if isinstance(result, FinishedDuplicate) and (message.delay_ms or message.deliver_at_ms)
    ]
    try:
        for job_id in () if has_warned(topic, _WARNING) else ids[:_LOOKUPS_MAX]:
            if (yield from _find(topic, job_id)).state == "cancelled" and not _may_be_replay():
                warn_once(topic, _WARNING, job_id, topic)
    except SimpulError as error:  # the key may lack the scope
        _log.debug("Cannot check how the jobs of %s with these ids have ended: %s", topic, error)


def _may_be_replay() -> bool:
    run = current_run()
    return run is not None and (run.attempt.message.attempt > 1 or bool(run.attempt.message._delivery.has_journal))


def _find(topic: str, job_id: str) -> Flow[Found]:
    reply = yield call(FindRequest(topic=topic, id=job_id), is_optional=True)
    return msgspec.json.decode(reply.body, type=Found)

"""Writes a topic, with its subscriptions and schedules, into an export file."""

from __future__ import annotations

import logging
from tempfile import SpooledTemporaryFile
from typing import IO, Any

import msgspec

from simpul.api_types import ExportedMessage, ExportedPage, ExportRequest
from simpul.errors import TopicUnknown
from simpul.queue import key_limits, schedules
from simpul.queue.export_file import QueueLine, encode_line, without_none
from simpul.queue.message import Source
from simpul.queue.transfer import Exported, Progress, QueueName, require_whole, state_of
from simpul.transport.call import Flow, call

_log = logging.getLogger("simpul")
_SPOOLED_BYTES = 1 << 20
_KEYS_PER_LINE = 1000
"""An import sets the key limits of a line with one request."""
_JOURNAL_HEADER = "simpul-journal"


def exporting(topic: Source, file: IO[bytes], progress: Progress | None) -> Flow[Exported]:
    require_whole(topic)
    topic_state = yield from state_of(QueueName(topic.name, None))
    planned = yield from schedules.stored(topic.name)
    if not topic_state["exists"] and not planned:
        detail = f"{topic.name} has no messages, and nothing was set for it."
        raise TopicUnknown(detail, "Check its name.", {"topic": topic.name})
    summary = Exported(subscriptions=len(topic_state["subscriptions"]), schedules=len(planned))
    summary.was_paused = topic_state["settings"]["paused_in"]
    file.write(encode_line(simpul_export=summary.format, topic=topic.name))
    for subscription in (None, *topic_state["subscriptions"]):
        place = QueueName(topic.name, subscription)
        state = topic_state if subscription is None else (yield from state_of(place))
        summary.was_paused &= state["settings"]["paused_out"]
        yield from _export_queue(place, state, file, summary, progress)
    file.writelines(encode_line(schedule=without_none(schedule)) for schedule in planned)
    file.write(encode_line(end=summary.messages))
    if summary.streams:
        text = "The export of %s leaves out the streams of %d job(s). After an import, they lack their output so far."
        _log.warning(text, topic.name, summary.streams)
    return summary


def _export_queue(
    place: QueueName, state: dict[str, Any], file: IO[bytes], summary: Exported, progress: Progress | None
) -> Flow[None]:
    """Waiting and new delayed messages are read before the ready ones, which they may join meanwhile. They are written
    after them, because that is the order of their keys.
    """
    with SpooledTemporaryFile(_SPOOLED_BYTES) as waiting, SpooledTemporaryFile(_SPOOLED_BYTES) as delayed:
        cursor: str | None = ""
        while cursor is not None:
            request = ExportRequest(topic=place.name, subscription=place.subscription, cursor=cursor)
            page = msgspec.json.decode((yield call(request)).body, type=ExportedPage)
            if not cursor:
                queue = QueueLine(place.subscription, state["settings"], page.idle_ms, state.get("declared"))
                file.write(encode_line(queue=queue))
                if state.get("limited_keys"):
                    yield from _export_key_limits(place, file)
            for message in page.messages:
                _drop_journal_header(message)
                is_new = message.state == "delayed" and message.delivered_ms is None
                destination = waiting if message.state == "waiting" else delayed if is_new else file
                destination.write(encode_line(message=message))
                summary.inflight += message.state == "inflight" and not message.cancelling
                summary.cancelling += bool(message.cancelling)
                summary.in_batches += bool(message.in_batch)
                summary.after_batches += bool(message.follows_batch)
            summary.messages += len(page.messages)
            if page.streams:  # otherwise `vars(summary)` has only the fields
                summary.streams += page.streams
            cursor = page.cursor
            if progress:
                progress(summary.messages)
        for later in (waiting, delayed):
            later.seek(0)
            file.writelines(later)


def _export_key_limits(place: QueueName, file: IO[bytes]) -> Flow[None]:
    keys, _ = yield from key_limits.stored(place)
    for start in range(0, len(keys), _KEYS_PER_LINE):
        file.write(encode_line(key_limits=keys[start : start + _KEYS_PER_LINE]))


def _drop_journal_header(message: ExportedMessage) -> None:
    """Removes the header in which a node repeats parts of the journal. A publisher's header of that name stays."""
    headers = message.headers or {}
    if message.journal and headers.get(_JOURNAL_HEADER, "").startswith('{"steps":['):
        del headers[_JOURNAL_HEADER]
        message.headers = headers or None

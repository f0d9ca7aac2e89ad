"""Finds the copies of jobs that a cancel has missed: letters that returned to their topic while their id was taken."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress

import msgspec

from simpul.api_types import SearchPage, SearchRequest
from simpul.blocking.topic import Topic
from simpul.cli.output import echo
from simpul.cli.queue_commands.queue_hints import PrintedHints
from simpul.cli.queue_commands.queue_options import status_for_hint
from simpul.error import SimpulError
from simpul.transport.call import call

_MOVED_ID = re.compile(r"(?P<original>.+)~[0-9a-f]{12}")


def report_copies(source: Topic, ids: tuple[str, ...]) -> None:
    """Prints the unfinished copies of these jobs, each with the command that cancels it.

    Only the first page of a search is read, so that a cancel stays quick in a large topic.
    """
    status = status_for_hint(source)
    if status is None or not status.settings.get("dead_letter_topic"):
        return
    hints = PrintedHints()
    text = f"{ids[0]}~" if len(ids) == 1 else "~"
    queue = {"topic": source.name, "subscription": source.subscription}
    request = SearchRequest(text=text, topic=source.name, subscription=source.subscription)
    with suppress(SimpulError, msgspec.DecodeError):  # a hint must not change the exit code
        page = msgspec.json.decode(source._client._call(call(request, is_optional=True)).body, type=SearchPage)
        for copy_id in _unfinished_copies(page, set(ids)):
            hints.warning(f"the redriven copy {copy_id} may still run. To cancel it too:")
            echo(f"  {hints.command('cancel', **queue, ids=(copy_id,))}", err=True)


def _unfinished_copies(page: SearchPage, ids: set[str]) -> Iterator[str]:
    for message in page.messages:
        moved = _MOVED_ID.fullmatch(message.id)
        if moved and moved["original"] in ids and not (message.finished_ms or message.cancelling):
            yield message.id

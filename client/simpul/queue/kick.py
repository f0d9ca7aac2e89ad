"""Makes delayed messages ready now."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from simpul.api_types import Kicked, KickRequest
from simpul.error import SimpulError
from simpul.queue.by_key import messages_of_key
from simpul.queue.hints import Hints
from simpul.queue.id_parts import add_progress, parts_of
from simpul.queue.message import Source
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id


def delayed_ids(source: Source, key: str, hints: Hints) -> Flow[list[str]]:
    """The ids of the delayed messages of an ordering key, oldest first."""
    return [found.message.id for found in (yield from messages_of_key(source, key, "delayed", hints))]


def kicking(source: Source, ids: Iterable[str], hints: Hints) -> Flow[int]:
    """Returns how many of the messages were delayed."""
    kicked = 0
    try:
        for part in parts_of(ids):
            request = KickRequest(
                topic=source.name, subscription=source.subscription, ids=part, request_id=new_request_id()
            )
            reply = yield call(request)
            response = msgspec.json.decode(reply.body, type=Kicked)
            kicked += response.kicked
            hints.elsewhere(response.elsewhere)
    except SimpulError as error:
        add_progress(error, "kicked", kicked)
        raise
    return kicked

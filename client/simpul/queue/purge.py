"""Removes messages, with as many requests as that takes."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec

from simpul.api_types import Purged, PurgeRequest
from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.error import SimpulError
from simpul.queue.by_key import messages_of_key
from simpul.queue.hints import Hints
from simpul.queue.id_parts import add_progress, parts_of
from simpul.queue.message import Source
from simpul.queue.topic_admin import RestingState, check_state
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id


class Purge:
    """The requests of one call of `Topic.purge`."""

    def __init__(self, source: Source, hints: Hints | None = None) -> None:
        self._source = source
        self._hints = hints or Hints("purge", source)
        self._purged = 0
        self.inflight: list[str] = []
        """Those of the ids that stay because they are in flight."""

    def run(
        self, state: RestingState | None, ids: Sequence[str] | None, group: str | None, key: str | None = None
    ) -> Flow[int]:
        """Returns how many were removed. A `state` narrows `ids` or `key`. With no selector, it removes ready ones."""
        if state is not None:
            check_state(state, RestingState)
        if group is not None and state not in (None, "dead"):
            raise as_misfit(TypeError(f"purge: a group has only dead letters, so leave out the state {state!r}"))
        if sum(selector is not None for selector in (ids, group, key)) > 1:
            raise TypeError("purge: give ids or a group or a key")
        if key is not None:
            ids = yield from self._ids_of(key, state)
        try:
            if group is not None:
                yield from self._remove(None, None, group)
            elif ids is None:
                yield from self._remove(state or "ready", None, None)
            else:
                for part in parts_of(ids):
                    yield from self._remove(state, part, None)
        except SimpulError as error:
            add_progress(error, "purged", self._purged)
            raise
        return self._purged

    def _ids_of(self, key: str, state: RestingState | None) -> Flow[list[str]]:
        """Waiting messages go first, because removing the one that holds the key would start the next."""
        messages = yield from messages_of_key(self._source, key, state, self._hints)
        return [found.message.id for found in sorted(messages, key=lambda found: found.state != "waiting")]

    def _remove(self, state: RestingState | None, ids: list[str] | None, group: str | None) -> Flow[None]:
        request = PurgeRequest(
            topic=self._source.name, subscription=self._source.subscription, state=state, ids=ids, group=group
        )
        response = yield from self._send(request)
        self._hints.elsewhere(response.elsewhere)  # later requests also miss the ids that this one has removed
        while response.more:
            response = yield from self._send(request)
        self.inflight += response.inflight or ()

    def _send(self, request: PurgeRequest) -> Flow[Purged]:
        reply = yield call(msgspec.structs.replace(request, request_id=new_request_id()))
        response = msgspec.json.decode(reply.body, type=Purged)
        self._purged += response.purged
        return response

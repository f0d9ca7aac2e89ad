"""Publishes several messages in order, with as few requests as possible."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from simpul.api_types import OutgoingMessage
from simpul.cli.output import echo
from simpul.error import SimpulError
from simpul.queue.publish_options import outgoing
from simpul.queue.publishing import Batcher, Published

if TYPE_CHECKING:
    from simpul import Simpul


class _Printed:
    """A message whose id is printed after it is stored."""

    def __init__(self, message: OutgoingMessage, errors: list[SimpulError]) -> None:
        self.message = message
        self._errors = errors

    def stored(self, published: Published) -> None:
        echo(published.id)
        if published.duplicate:
            what = "a dead letter" if published.dead else "a message"
            echo(f"simpul: nothing was stored, because {what} has the id {published.id}", err=True)

    def refused(self, error: SimpulError) -> None:
        self._errors.append(error)


def publish_each(sp: Simpul, topic: str, data: Iterable[Any], **options: Any) -> None:
    """Publish the messages and print the id of each. Tries all of them; then raises the first refusal, if there was
    one. `options` are those of `Topic.publish`.
    """
    errors: list[SimpulError] = []
    batcher: Batcher[_Printed] = Batcher(topic)
    for value in data:
        batcher.add(_Printed(outgoing(topic, value, **options), errors))
    while batch := batcher.next():
        try:
            reply = sp._call(batcher.call(batch))
        except SimpulError as error:
            batcher.refused(batch, error)
        else:
            batcher.stored(batch, reply.body)
    if errors:
        raise errors[0]

# Made from aio/message.py by `make generate`; do not edit.
"""A delivered message for blocking code."""

from __future__ import annotations

import sys
from typing import Any

from simpul.api_types import Delivery
from simpul.blocking.atomic import Atomic
from simpul.blocking.base_client import BaseClient
from simpul.common.argument_names import explains_arguments
from simpul.common.payload import Data, encode
from simpul.common.seconds import Seconds, to_seconds
from simpul.errors import AlreadyAcked
from simpul.queue import settling
from simpul.queue.failure import Failure
from simpul.queue.message import Delivered, cancelled
from simpul.queue.settling import send, settle


@explains_arguments
class Message(Delivered[Data]):
    """A message that was delivered to this program. Acknowledge it when its work is done; otherwise it is delivered
    again.
    """

    def __init__(
        self, client: BaseClient, topic: str, subscription: str | None, delivery: Delivery, kind: type[Data] | None
    ) -> None:
        super().__init__(topic, subscription, delivery, kind)
        self._client = client

    def ack(self, result: Any = None) -> None:
        """Acknowledge the message: its work is done, and it is not delivered again. If it is kept, so is `result`.

        Raises ReceiptExpired or ReceiptSuperseded if the work took too long. Then the message is or was delivered
        again.
        """
        try:
            self._client._run(
                settle([self], send(settling.ack(self, None if result is None else encode(result))))
            )
        except AlreadyAcked as error:
            if not error.is_repeat:
                raise
            self.is_settled = True

    def nack(
        self,
        delay: Seconds | None = None,
        *,
        error: str | None = None,
        count_attempt: bool = True,
        traceback: str | None = None,
    ) -> None:
        """Requeue the message. It is delivered again after `delay` seconds, or after the back-off of its topic.

        `error` describes what went wrong. Up to 2 000 characters are kept with the message, also when it becomes a dead
        letter. A dead letter keeps the end of the `traceback`, too. With `count_attempt=False`, this delivery does not
        count towards the topic's `max_deliveries`.
        """
        self._fail(
            Failure(
                error or "", traceback, delay=to_seconds(delay), count_attempt=count_attempt, exception=sys.exception()
            )
        )

    def extend(self, visibility: Seconds, *, progress: Any = None) -> None:
        """Keep the message hidden from other consumers for at least `visibility` seconds from now. Use `nack` to
        requeue it.

        `progress` is a value that `find` and the console show. Raises JobCancelled if the message is cancelled: stop
        its work, and call `nack`.
        """
        request = settling.extend(self, to_seconds(visibility), None if progress is None else encode(progress))
        if settling.is_cancelling(self._client._call(request).body):
            raise cancelled(self)

    def bury(self, reason: str = "buried", *, traceback: str | None = None) -> None:
        """Make the message a dead letter, with this reason and the end of the `traceback`."""
        self._fail(Failure(reason, traceback, is_rejected=True, exception=sys.exception()))

    def finish(self) -> Atomic:
        """Acknowledge the message and store the results of its work in one step, or do neither.

            with message.finish() as done:
                done.publish("{shop}:mail", {"to": "a@b.c"})
                done.put("{shop}:state", "paid")
                done.increment("{shop}:sold", 3)

        The step runs at the end of the block. The names of the topic, of other topics and of keys must have the same
        part in braces. This does not work for messages of a subscription. Raises OperationRefused if this delivery is
        no longer valid; then nothing is done.
        """
        group = Atomic(self._client)
        group.ack(self)
        return group

    def _fail(self, failure: Failure) -> None:
        reply = self._client._run(settle([self], send(settling.nack(self, failure))))
        settling.log_if_dead(self, failure, reply.body)

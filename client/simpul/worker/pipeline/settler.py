"""Reports to the cluster how deliveries have ended: completed ones in batches, failed and unstarted ones separately."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from collections.abc import Callable

from simpul.api_types import ACK_BATCH_MAX, BODY_BYTES_MAX, CONSUME_BATCH_MAX
from simpul.common.payload.values import Packed
from simpul.error import NoAnswer, SimpulError
from simpul.errors import FieldInvalid
from simpul.queue import settling
from simpul.queue.failure import Failure
from simpul.queue.message import requeue_request
from simpul.worker.execution import Outcome, release
from simpul.worker.pipeline.delivery import RETRY_PAUSE_S, Deliveries, Delivery

LAST_ACK_S = 25.0
"""How many seconds a stopping program tries to settle its deliveries. Kubernetes kills it after 30 s."""
_REQUEUE_WAIT_S = 1.0
"""How long a requeue may delay fetches. One that takes longer costs the order, but does not stop the worker."""
_SINGLE_ACKS_AT_ONCE = 16
_RESULTS_BYTES_MAX = BODY_BYTES_MAX // 4
_NOT_ACKNOWLEDGED = "handled messages of %s are not acknowledged yet"
_log = logging.getLogger("simpul")


class Settler:
    def __init__(self, deliveries: Deliveries) -> None:
        self._deliveries = deliveries
        self._client = deliveries.client
        self._topic = deliveries.worker.topic
        self._acks: deque[Delivery] = deque()
        self._may_ack_alone = asyncio.Semaphore(_SINGLE_ACKS_AT_ONCE)
        self._pausing_nacks: set[asyncio.Task[None]] = set()
        self.recent_requeues = 0
        """How many requeues are in flight, and younger than `_REQUEUE_WAIT_S`."""

    def settle(self, delivery: Delivery, outcome: Outcome) -> None:
        """Schedules the ack or the nack of a delivery whose function has run."""
        self._deliveries.move((delivery,), "settling")
        if delivery.message.subscription is not None and not delivery.message.is_settled:
            self._deliveries.subscription.on_settling(delivery.hidden_until)
        if type(outcome) is Failure and not delivery.message.is_settled:
            nacking = self._deliveries.spawn(self._nack(delivery, outcome))
            if outcome.pause_key:
                delivery.on_key_pause(is_confirmed=False)  # a child process or a bulk call could not report it
                self._pausing_nacks.add(nacking)
                nacking.add_done_callback(self._pausing_nacks.discard)
            return
        release(delivery, outcome)  # at once, or the garbage collector would scan the runs of a whole batch
        delivery.result = outcome if type(outcome) is Packed else None
        if delivery.message.is_settled:  # by a suspension, a postponement, the function or its child process
            self._deliveries.end((delivery,))
        elif delivery.progress is not None:
            self._deliveries.spawn(self._ack_after_progress(delivery))
        else:
            self._acks.append(delivery)

    async def _ack_after_progress(self, delivery: Delivery) -> None:
        """Stores the last progress, then queues the ack. A batch would store each message's progress sequentially."""
        await self._client._run(settling.flush_progress(delivery))
        self._acks.append(delivery)
        self._deliveries.changed.set()

    async def _nack(self, delivery: Delivery, failure: Failure) -> None:
        try:
            await self._client._run(settling.report_failure(delivery.message, failure))
        except SimpulError as error:
            _log.warning("%s will be redelivered when its visibility ends: %s", delivery, error)
        finally:
            release(delivery, failure)
            self._deliveries.end((delivery,))

    def requeue(self, deliveries: list[Delivery]) -> None:
        """Requeues messages without counting this delivery, because nobody has tried to handle them."""
        self._deliveries.move(deliveries, "settling")
        for start in range(0, len(deliveries), CONSUME_BATCH_MAX):
            request = self._deliveries.spawn(self._requeue(deliveries[start : start + CONSUME_BATCH_MAX]))
            self.recent_requeues += 1
            self._deliveries.spawn(self._count_while_recent(request))

    async def _count_while_recent(self, request: asyncio.Task[None]) -> None:
        await asyncio.wait([request], timeout=_REQUEUE_WAIT_S)
        self.recent_requeues -= 1
        self._deliveries.changed.set()

    async def _requeue(self, batch: list[Delivery]) -> None:
        try:
            if self._pausing_nacks:  # until then, another worker would get the messages of the paused key
                await asyncio.wait(self._pausing_nacks, timeout=_REQUEUE_WAIT_S)
            request = requeue_request(self._topic, [delivery.message for delivery in batch])
            await self._client._call(request, timeout_s=LAST_ACK_S)
        except SimpulError as error:
            self.warn_of_redelivery(len(batch), error)
        finally:
            self._deliveries.end(batch)

    def warn_of_redelivery(self, count: int, reason: object) -> None:
        text = "%d message(s) of %s will be redelivered when their visibility ends: %s"
        _log.warning(text, count, self._topic.name, reason)

    async def acknowledge(self, delay_s: Callable[[], float]) -> None:
        """Acknowledges handled messages. Those that are handled during a request share the next one."""
        while True:
            await self._deliveries.until(lambda: self._acks)
            if len(self._acks) < ACK_BATCH_MAX and (gather_s := delay_s()):
                await asyncio.sleep(gather_s)
            await self._ack(self._next_acks())

    def _next_acks(self) -> dict[Delivery, Packed | None]:
        """Removes as many as one request can acknowledge, and returns them with their results."""
        batch: dict[Delivery, Packed | None] = {}
        size_bytes = 0
        while self._acks and len(batch) < ACK_BATCH_MAX:
            if result := self._acks[0].result:
                size_bytes += result.size
            if batch and size_bytes > _RESULTS_BYTES_MAX:
                break
            batch[self._acks.popleft()] = result
        return batch

    async def _ack(self, batch: dict[Delivery, Packed | None]) -> None:
        messages = [delivery.message for delivery in batch]
        results = list(batch.values())
        try:
            acking = settling.ack_batch(self._topic, messages, results)
            response = await self._client._run(settling.settle(messages, acking))
        except SimpulError as error:
            is_refused_by_proxy = isinstance(error, NoAnswer) and 400 <= error.status < 500
            if any(results) and (_is_result_refused(error) or is_refused_by_proxy):
                for delivery, result in batch.items():
                    self._deliveries.spawn(self._ack_alone(delivery, result))
                return
            self._deliveries.report(_NOT_ACKNOWLEDGED, error)
            if error.retry != "no":
                self._acks.extendleft(reversed(batch))
                await asyncio.sleep(RETRY_PAUSE_S)
                return
        else:
            self._deliveries.report(_NOT_ACKNOWLEDGED, None)
            for refused in response.refused:
                # What no longer exists is not redelivered: an earlier request may have acknowledged it.
                if refused.code != "already_acked":
                    _log.warning("a message was handled and may be handled again: %s", refused.detail)
            unconfirmed = {refused.receipt for refused in response.refused}
            for delivery in batch:
                delivery.is_finished = delivery.message.receipt not in unconfirmed
        self._deliveries.end(list(batch))

    async def _ack_alone(self, delivery: Delivery, result: Packed | None) -> None:
        """Acknowledges one delivery of a refused batch, so that a refused result affects only its own job."""
        timeout_s = max(self._deliveries.worker.options.visibility, LAST_ACK_S)
        try:
            async with self._may_ack_alone:
                await self._client._call(settling.ack(delivery.message, result), timeout_s=timeout_s)
            delivery.is_finished = True
        except SimpulError as error:
            if _is_result_refused(error):
                reason = f"result of this job cannot be kept: {error.detail}"
                await self._nack(delivery, Failure(reason, is_rejected=True, exception=error))
                return
            self.warn_of_redelivery(1, error)
        self._deliveries.end((delivery,))


def _is_result_refused(error: SimpulError) -> bool:
    """Whether a result is invalid, or too large for a node or for a proxy."""
    return isinstance(error, FieldInvalid) or (error.status == 413 and error.retry == "no")

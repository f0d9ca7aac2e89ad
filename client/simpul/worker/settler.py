"""Reports to the cluster how deliveries have ended: completed ones in batches, failed and unstarted ones separately."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from collections.abc import Callable
from contextlib import suppress

from simpul.api_types import ACK_BATCH_MAX, BODY_BYTES_MAX, CONSUME_BATCH_MAX
from simpul.error import SimpulError
from simpul.errors import FieldInvalid, PayloadTooLarge
from simpul.queue import settling
from simpul.queue.failure import Failure
from simpul.queue.message import requeue_request
from simpul.steps.progress import flush_progress
from simpul.worker.delivery import RETRY_PAUSE_S, Deliveries, Delivery
from simpul.worker.execution import Outcome
from simpul.worker.leases import NO_PROGRESS

LAST_ACK_S = 25.0
"""How many seconds a stopping program tries to settle its deliveries. Kubernetes kills it after 30 s."""
_LAST_PROGRESS_S = 2.0
_RESULTS_BYTES_MAX = BODY_BYTES_MAX // 4
_NOT_ACKNOWLEDGED = "handled messages of %s are not acknowledged yet"
_log = logging.getLogger("simpul")


class Settler:
    def __init__(self, deliveries: Deliveries) -> None:
        self._deliveries, self._client, self._topic = deliveries, deliveries.client, deliveries.worker.topic
        self._acks: deque[Delivery] = deque()

    def settle(self, delivery: Delivery, outcome: Outcome) -> None:
        """Takes every delivery whose function has run."""
        delivery.outcome = outcome
        self._deliveries.move((delivery,), "settling")
        if delivery.message.is_settled:  # by a suspension, a postponement, the function or its child process
            self._deliveries.end((delivery,))
        elif delivery.progress is None and not isinstance(outcome, Failure):
            self._acks.append(delivery)
        else:
            self._deliveries.spawn(self._settle_after_progress(delivery))

    async def _settle_after_progress(self, delivery: Delivery) -> None:
        with suppress(TimeoutError):
            async with asyncio.timeout(_LAST_PROGRESS_S):
                flush = flush_progress(delivery, self._deliveries.worker.options.visibility)
                if refusal := await self._client._run(flush):
                    self._deliveries.report(NO_PROGRESS, refusal)
        if isinstance(delivery.outcome, Failure):
            await self._nack(delivery, delivery.outcome)
        else:
            self._acks.append(delivery)
            self._deliveries.changed.set()

    async def _nack(self, delivery: Delivery, failure: Failure) -> None:
        try:
            reply = await self._client._run(settling.report_failure(delivery.message, failure))
            delivery.is_finished = settling.is_finished(failure, reply.body)
        except SimpulError as error:
            _log.warning("%s will be redelivered when its visibility ends: %s", delivery, error)
        finally:
            self._deliveries.end((delivery,))

    def requeue(self, deliveries: list[Delivery]) -> None:
        """Requeues messages without counting this delivery, because nobody has tried to handle them."""
        self._deliveries.move(deliveries, "settling")
        for start in range(0, len(deliveries), CONSUME_BATCH_MAX):
            self._deliveries.spawn(self._requeue(deliveries[start : start + CONSUME_BATCH_MAX]))

    async def _requeue(self, batch: list[Delivery]) -> None:
        try:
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

    def _next_acks(self) -> dict[Delivery, bytes | None]:
        """Removes as many as one request can acknowledge, and returns them with their results."""
        batch, size_bytes = dict[Delivery, bytes | None](), 0
        while self._acks and len(batch) < ACK_BATCH_MAX:
            result = outcome if isinstance(outcome := self._acks[0].outcome, bytes) else None
            size_bytes += len(result or b"")
            if batch and size_bytes > _RESULTS_BYTES_MAX:
                break
            batch[self._acks.popleft()] = result
        return batch

    async def _ack(self, batch: dict[Delivery, bytes | None]) -> None:
        messages, results = [delivery.message for delivery in batch], list(batch.values())
        try:
            response = await self._client._run(settling.ack_batch(self._topic, messages, results))
        except SimpulError as error:
            if isinstance(error, (FieldInvalid, PayloadTooLarge)) and any(results):
                self._deliveries.spawn(self._reject_unfit_result(batch, error))
                return
            self._deliveries.report(_NOT_ACKNOWLEDGED, error)
            if error.retry != "no":
                self._acks.extendleft(reversed(batch))
                self._deliveries.changed.set()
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

    async def _reject_unfit_result(self, batch: dict[Delivery, bytes | None], error: SimpulError) -> None:
        """After a node has refused a result, for example one that is nested too deeply: only its job is rejected."""
        for delivery, result in batch.items():
            if len(batch) > 1:
                await self._ack({delivery: result})
            else:
                reason = f"result of this job cannot be kept: {error.detail}"
                await self._nack(delivery, Failure(reason, is_rejected=True, exception=error))

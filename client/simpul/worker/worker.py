"""Workers: functions that handle the messages of a topic, for as long as the program runs."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
from collections import deque
from collections.abc import Callable, Collection, Coroutine
from functools import partial
from http import HTTPStatus
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary, WeakSet

from simpul.api_types import ACK_BATCH_MAX, CONSUME_BATCH_MAX
from simpul.common.clock import steady_s
from simpul.error import NoAnswer, SimpulError, TimeLimitExceeded
from simpul.errors import FieldInvalid, PayloadTooLarge
from simpul.queue import settling
from simpul.queue.failure import Failure
from simpul.queue.message import Attempt, Source, consuming, deliveries, requeue_request
from simpul.queue.settling import Success
from simpul.queue.topic_settings import read_topic
from simpul.queue.topic_status import status_of
from simpul.transport.request_id import new_request_id
from simpul.worker.execution import Outcome, release
from simpul.worker.handler_pool import MakePool
from simpul.worker.health import Health
from simpul.worker.pace import Pace
from simpul.worker.registration import RegisteredWorker
from simpul.worker.sender import Sender

WAIT_S = 20.0
"""How many seconds one request waits for messages."""
_FIRST_WAIT_S = 0.1
"""The wait at the start and after an error, so that probes soon see whether requests succeed."""
FETCHED_AHEAD_S = 0.1
"""Workers prefetch messages for this many seconds of work. So fast handlers never wait for messages, and other programs
still get their share."""
_ACKS_GATHER_S = 0.02
"""How long an acknowledgement waits for others while fetched messages keep the function busy."""
STUCK_S = 1.0
"""Messages that were fetched in advance are requeued if no function has ended for this many seconds, or if they
would last longer than this."""
_LAST_RESPONSE_S = 0.5
"""How many seconds a stopping program waits for the response to its last request for messages, which may still bring
some."""
_LOG_STOPPING_AFTER_S = 5.0
"""How many seconds a stopping program waits for its functions before it logs for which messages."""
_LAST_ACK_S = 25.0
"""How many seconds a stopping program tries to send its acknowledgements. Kubernetes kills it after 30 s."""
_PAUSE_S = 1.0
"""The pause before a rejected request is retried, because the retry may be rejected, too."""
_CHECK_EVERY_S = 0.1
"""How often running functions are checked for their time limits and for new progress."""
_EXTENSIONS_AT_ONCE = 256
_NO_MESSAGES = "no messages of %s"
_NOT_ACKNOWLEDGED = "handled messages of %s are not acknowledged yet"
_NO_PROGRESS = "the progress of messages of %s is not stored"
_UNFIT_RESULT = (FieldInvalid, PayloadTooLarge)
_log = logging.getLogger("simpul")


class _PendingFetch(NamedTuple):
    """A request for messages whose response is not known yet. If it is repeated, the response has the same messages."""

    most: int
    request_id: str
    sent_at: float
    """When the request was first sent, by `steady_s`. The messages are hidden from then on."""


class Worker:
    """Fetches messages, runs their handlers, and acknowledges the handled ones, several at a time."""

    def __init__(self, client: Sender, registered: RegisteredWorker, pool: MakePool, name: str, health: Health) -> None:
        self._client = client
        self._health = health
        health.on_start(self)
        self._name = name
        """Its name as a consumer."""
        self._registered = registered
        self._source: Source = registered.topic
        self._options = registered.options
        self._handlers = pool(registered, self)
        self._hidden_until: dict[Attempt, float] = {}
        """Messages that were fetched but not acknowledged or requeued yet, with the time by `steady_s` until which
        they are hidden from other consumers."""
        self._late: WeakSet[Attempt] = WeakSet()
        """Messages whose visibility ended before they were settled."""
        self._warned: dict[str, str] = {}
        """Problems that have been logged and still exist, with their error codes."""
        self._pending_fetch: _PendingFetch | None = None
        self._handling = 0
        self._stopping = asyncio.Event()
        self._acks: deque[Success] = deque()
        self._pace = Pace()
        self._last_activity_at = steady_s()
        """When messages were last fetched or handled."""
        self._changed = asyncio.Event()
        self._settling: set[asyncio.Task[None]] = set()
        self._extending: dict[Attempt, asyncio.Task[None]] = {}
        self._sent_progress: WeakKeyDictionary[Attempt, bytes] = WeakKeyDictionary()
        self._may_extend = asyncio.Semaphore(_EXTENSIONS_AT_ONCE)

    async def run(self, stop: asyncio.Event) -> None:
        """Work until `stop` is set. Then finish the messages that are being handled, and requeue the others."""
        works = (
            self._fetch(),
            self._acknowledge(),
            self._extend(),
            self._requeue_stuck(),
            self._watch(),
            stop.wait(),
        )
        tasks = [asyncio.create_task(work) for work in works]
        fetching = tasks[0]
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                task.result()  # only the last task ends by itself; others end only by an error
            self._stopping.set()
            self._changed.set()
            self._settle_in_background(self._requeue(self._withdraw_waiting()))
            await asyncio.wait([fetching], timeout=_LAST_RESPONSE_S)
            fetching.cancel()
            await asyncio.wait([fetching])
            self._settle_in_background(self._requeue_if_response_lost())
            await self._finish_handling()
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._until(lambda: not self._hidden_until and not self._settling), _LAST_ACK_S)
            self._warn_of_redelivery(len(self._hidden_until), "no node confirmed their outcome in time")
        finally:
            self._handlers.end()
            tasks += [*self._settling, *self._extending.values()]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _finish_handling(self) -> None:
        """Waits for the functions that run. Logs which messages take long, because one of them may hang, and a
        supervisor may kill the program soon.
        """
        try:
            await asyncio.wait_for(self._until(lambda: self._handling == 0), _LOG_STOPPING_AFTER_S)
        except TimeoutError:
            _log.warning("Stopping, but still handling: %s", ", ".join(map(str, self._handlers.running())))
            await self._until(lambda: self._handling == 0)

    async def _until(self, condition: Callable[[], bool]) -> None:
        while not condition():
            self._changed.clear()
            await self._changed.wait()

    def _warn_once(self, what: str, error: SimpulError) -> None:
        """Logs a problem once while it lasts. `Nodes` logs that no node responds, once for all requests."""
        if not isinstance(error, NoAnswer) and self._warned.get(what) != error.code:
            self._warned[what] = error.code
            level = logging.ERROR if error.status == HTTPStatus.FORBIDDEN else logging.WARNING
            _log.log(level, f"{what}: %s", self._source.name, error)

    # -- fetching

    def _room(self) -> int:
        """How many messages to fetch now: a few more than can be handled at once if the function is fast."""
        concurrency = self._handlers.concurrency
        ahead = int(concurrency * FETCHED_AHEAD_S * self._pace.per_s)
        wanted = concurrency + min(ahead, CONSUME_BATCH_MAX)
        return 0 if ahead and self._handling > wanted // 2 else wanted - self._handling

    def _ahead_s(self) -> float:
        """For about how many seconds the messages last that were fetched in advance."""
        concurrency = self._handlers.concurrency
        return (self._handling - concurrency) / max(concurrency * self._pace.per_s, 1)

    async def _fetch(self) -> None:
        has_messages = True
        while True:
            await self._until(lambda: self._stopping.is_set() or self._room() > 0)
            if self._stopping.is_set():
                return
            try:
                await self._client._send_settings(self._source)
                attempts = await self._request_messages(WAIT_S if self._health.is_ok(self) else _FIRST_WAIT_S)
            except SimpulError as error:
                self._health.on_error(self, error)
                self._warn_once(_NO_MESSAGES, error)
                await asyncio.sleep(_PAUSE_S)
                continue
            self._health.on_success(self)
            self._warned.pop(_NO_MESSAGES, None)
            if not attempts and has_messages:
                await self._warn_of_subscriptions()
            has_messages = bool(attempts)
            is_alone = any(attempt.message.handle_alone for attempt in attempts)
            if is_alone:
                await self._until(partial(self._needs_no_wait, attempts[0]))
            if self._stopping.is_set():
                self._settle_in_background(self._requeue(attempts))
                return
            # Longer work may have begun since, or the message was cancelled while it waited.
            if self._room() <= 0 or (is_alone and attempts[0].interruption is not None):
                self._settle_in_background(self._requeue(attempts))
                continue
            self._handling += len(attempts)
            self._last_activity_at = steady_s()
            for attempt in attempts:
                self._handlers.begin(attempt)
            self._changed.set()
            if is_alone:
                await self._until(lambda: self._stopping.is_set() or self._handling == 0)

    def _needs_no_wait(self, alone: Attempt) -> bool:
        return self._stopping.is_set() or self._handling == 0 or alone.interruption is not None

    async def _warn_of_subscriptions(self) -> None:
        """Warns if no messages come because somebody has added a subscription to the topic."""
        if self._source.subscription is None:
            with contextlib.suppress(SimpulError):
                status = status_of((await self._client._call(read_topic(self._source.name))).body)
                if status.subscriptions:
                    _log.warning(
                        "%s has no new messages for this worker, because it has subscriptions: %s. Name the one to "
                        "work on with topic(..., subscription=...).",
                        *(self._source.name, ", ".join(status.subscriptions)),
                    )

    async def _request_messages(self, wait_s: float) -> list[Attempt]:
        """Fetches the next messages, or repeats the last request if its response is not known. Raises SimpulError."""
        self._pending_fetch = pending = self._pending_fetch or _PendingFetch(
            max(self._room(), 1), new_request_id(), steady_s()
        )
        visibility = self._options.visibility
        request = consuming(self._source, self._name, pending.most, wait_s, visibility, request_id=pending.request_id)
        request = request.with_reused_id(visibility)
        try:
            reply = await self._client._call(request if wait_s else request.as_optional())
        except SimpulError as error:
            if error.retry != "same-id":
                self._pending_fetch = None
            raise
        self._pending_fetch = None
        attempts = [Attempt(self._registered.message_of(delivery), self._name) for delivery in deliveries(reply.body)]
        for attempt in attempts:
            attempt.time_limit_s = self._registered.time_limit_of(attempt)
        self._hidden_until.update(dict.fromkeys(attempts, pending.sent_at + visibility))
        return attempts

    def wake(self) -> None:
        self._changed.set()

    # -- while the handler runs

    async def _watch(self) -> None:
        """Interrupts the functions that exceed their time limit, and sends the progress of the others."""
        while True:
            await self._until(lambda: self._handling > 0)
            await asyncio.sleep(_CHECK_EVERY_S)
            now = steady_s()
            for attempt, began_at in self._handlers.running().items():
                if (limit_s := attempt.time_limit_s) is not None and now >= began_at + limit_s:
                    attempt.time_limit_s = None
                    attempt.interruption = TimeLimitExceeded(f"The function has run for more than {limit_s:g} s.")
                    self._handlers.interrupt(attempt)
                elif self._new_progress(attempt) is not None:
                    self._begin_extension(attempt)

    def _new_progress(self, attempt: Attempt) -> bytes | None:
        progress = attempt.progress
        return None if progress is None or progress == self._sent_progress.get(attempt) else progress

    def check_cancelled(self, ids: Collection[str]) -> None:
        """Finds out whether the messages with these ids are cancelled. An extension shows that by the receipt, whereas
        the id may belong to a new message by now.
        """
        for attempt in self._hidden_until:
            if attempt.message.id in ids and attempt.interruption is None:
                self._begin_extension(attempt)

    def _cancel(self, attempt: Attempt) -> None:
        attempt.cancel()
        self._changed.set()
        if attempt in self._handlers.running():
            self._handlers.interrupt(attempt)
            return
        for waiting in list(self._handlers.withdraw_waiting()):
            if waiting is attempt:
                self._handling -= 1
                self._settle_in_background(self._requeue([attempt]))
            else:
                self._handlers.begin(waiting)

    # -- after the handler has run

    def handled(self, attempt: Attempt, outcome: Outcome, took_s: float) -> None:
        self._handling -= 1
        self._last_activity_at = steady_s()
        self._pace.add(took_s)
        if attempt.progress is None:
            self._settle(attempt, outcome)
        else:
            self._settle_in_background(self._settle_after_progress(attempt, outcome))

    async def _settle_after_progress(self, attempt: Attempt, outcome: Outcome) -> None:
        """Sends the last progress first, so that an ended job does not show an earlier one."""
        for _ in range(2):  # the first extension may already be in flight, with an earlier value
            if self._new_progress(attempt) is not None:
                self._begin_extension(attempt)
                if extension := self._extending.get(attempt):
                    await asyncio.wait([extension], timeout=_PAUSE_S)
        self._settle(attempt, outcome)

    def _settle(self, attempt: Attempt, outcome: Outcome) -> None:
        if isinstance(outcome, Failure) and not attempt.message.is_settled:
            self._settle_in_background(self._report_failure(attempt, outcome))
            return
        release(attempt, outcome)
        if attempt.message.is_settled:
            self._hidden_until.pop(attempt, None)
            if attempt.is_finished:
                self._registered.on_ended([attempt.message.id])
        elif not isinstance(outcome, Failure):
            self._acks.append(Success(attempt, outcome))
        self._changed.set()

    def _settle_in_background(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(work)
        self._settling.add(task)
        task.add_done_callback(self._on_settled)

    def _on_settled(self, task: asyncio.Task[None]) -> None:
        self._settling.discard(task)
        self._changed.set()

    def _withdraw_waiting(self) -> list[Attempt]:
        """The messages whose handling has not begun."""
        attempts = list(self._handlers.withdraw_waiting())
        self._handling -= len(attempts)
        return attempts

    async def _requeue_stuck(self) -> None:
        """Requeues the messages that wait behind work which takes longer than expected, so that other programs can
        handle them."""
        while True:
            await asyncio.sleep(STUCK_S)
            stuck_s = steady_s() - self._last_activity_at
            if stuck_s >= STUCK_S and self._handling > self._handlers.concurrency:
                self._pace.add(stuck_s)
            elif self._ahead_s() <= STUCK_S:
                continue
            self._settle_in_background(self._requeue(self._withdraw_waiting()))

    async def _requeue(self, attempts: list[Attempt]) -> None:
        """Requeues messages without counting this delivery, because nobody has tried to handle them."""
        for start in range(0, len(attempts), CONSUME_BATCH_MAX):
            batch = attempts[start : start + CONSUME_BATCH_MAX]
            request = requeue_request(self._source, [attempt.message for attempt in batch])
            try:
                await self._client._call(request, timeout_s=_LAST_ACK_S)
            except SimpulError as error:
                self._warn_of_redelivery(len(batch), error)
            for attempt in batch:
                self._hidden_until.pop(attempt, None)

    async def _requeue_if_response_lost(self) -> None:
        """Requeues the messages of the last request, whose response may have been in flight when the request was
        cancelled.
        """
        if self._pending_fetch is not None:
            with contextlib.suppress(SimpulError):
                await self._requeue(await self._request_messages(0))

    def _warn_of_redelivery(self, count: int, reason: object) -> None:
        if count:
            name = self._source.name
            _log.warning("%d message(s) of %s will be redelivered when their visibility ends: %s", count, name, reason)

    async def _report_failure(self, attempt: Attempt, failure: Failure) -> None:
        try:
            reply = await self._client._run(settling.report_failure(attempt.message, failure))
        except SimpulError as refusal:
            _log.warning("%s will be redelivered when its visibility ends: %s", attempt, refusal)
        else:
            if settling.is_finished(failure, reply.body):
                self._registered.on_ended([attempt.message.id])
        finally:
            release(attempt, failure)
            self._hidden_until.pop(attempt, None)

    async def _acknowledge(self) -> None:
        """Acknowledges handled messages. Those that are handled during a request share the next one."""
        while True:
            await self._until(lambda: bool(self._acks))
            if self._handling > 2 * self._handlers.concurrency and len(self._acks) < ACK_BATCH_MAX:
                await asyncio.sleep(min(_ACKS_GATHER_S, self._ahead_s() / 4))
            batch = settling.next_acks(self._acks)
            delivered, results = [attempt.message for attempt, _ in batch], [result for _, result in batch]
            try:
                response = await self._client._run(settling.ack_batch(self._source, delivered, results))
            except SimpulError as error:
                if isinstance(error, _UNFIT_RESULT) and any(results):
                    self._settle_in_background(self._acknowledge_each(batch))
                    continue
                self._warn_once(_NOT_ACKNOWLEDGED, error)
                if error.retry != "no":
                    self._acks.extendleft(reversed(batch))
                    await asyncio.sleep(_PAUSE_S)
                    continue
            else:
                self._warned.pop(_NOT_ACKNOWLEDGED, None)
                for refused in response.refused:
                    # What no longer exists is not redelivered: an earlier request may have acknowledged it.
                    if refused.code != "already_acked":
                        _log.warning("a message was handled and may be handled again: %s", refused.detail)
                unconfirmed = {refused.receipt for refused in response.refused}
                self._registered.on_ended([message.id for message in delivered if message.receipt not in unconfirmed])
            for attempt, _ in batch:
                self._hidden_until.pop(attempt, None)
            self._changed.set()

    async def _acknowledge_each(self, batch: list[Success]) -> None:
        """After a node has refused a result, for example one that is nested too deeply: only its job is rejected."""
        for attempt, result in batch:
            try:
                await self._client._call(settling.ack(attempt.message, result))
            except SimpulError as error:
                if isinstance(error, _UNFIT_RESULT):
                    reason = f"result of this job cannot be kept: {error.detail}"
                    await self._report_failure(attempt, Failure(reason, is_rejected=True, exception=error))
                else:
                    self._warn_of_redelivery(1, error)
            else:
                self._registered.on_ended([attempt.message.id])
            self._hidden_until.pop(attempt, None)

    async def _extend(self) -> None:
        """Extends the visibility of messages whose handling takes longer. Each has a task of its own, so that a slow
        response delays no other message.
        """
        visibility = self._options.visibility
        while True:
            await asyncio.sleep(visibility / 6)
            for ended in [attempt for attempt, task in self._extending.items() if task.done()]:
                self._extending.pop(ended).result()
            soon = steady_s() + visibility * 2 / 3
            for attempt, until in self._hidden_until.items():
                if until < soon:
                    self._begin_extension(attempt)

    def _begin_extension(self, attempt: Attempt) -> None:
        """Does nothing while one is in flight, and once the delivery has ended."""
        if (last := self._extending.get(attempt)) is not None:
            if not last.done():
                return
            last.result()
        if not attempt.message.is_settled and self._hidden_until.get(attempt, math.inf) < math.inf:
            self._extending[attempt] = asyncio.create_task(self._extend_one(attempt))

    async def _extend_one(self, attempt: Attempt) -> None:
        """While Redis is unavailable, this retries for as long as the delivery is valid."""
        visibility = self._options.visibility
        while attempt in self._hidden_until and not attempt.message.is_settled:
            # A node that hangs must leave time to try another one.
            try_s = max((self._hidden_until[attempt] - steady_s()) / 3, min(visibility / 6, _PAUSE_S))
            try:
                async with self._may_extend:
                    progress = self._new_progress(attempt)
                    request = settling.extend(attempt.message, visibility, progress)
                    reply = await self._client._call(request, timeout_s=try_s)
            except SimpulError as error:
                if attempt not in self._hidden_until or attempt.message.is_settled:
                    return
                if progress is not None and not isinstance(error, NoAnswer):
                    # A full Redis refuses progress, and the delivery must continue without it.
                    self._sent_progress[attempt] = progress
                    self._warn_once(_NO_PROGRESS, error)
                    continue
                if error.retry == "no":
                    self._hidden_until[attempt] = math.inf
                elif self._hidden_until[attempt] > steady_s():
                    await asyncio.sleep(min(visibility / 20, _PAUSE_S))
                    continue
                # The function in a child process may have acknowledged it.
                if attempt not in self._late and error.code != "already_acked":
                    self._late.add(attempt)
                    _log.warning("%s may be delivered again by now: %s", attempt, error)
            else:
                if progress is not None:
                    self._sent_progress[attempt] = progress
                    self._warned.pop(_NO_PROGRESS, None)
                if attempt in self._hidden_until:
                    self._hidden_until[attempt] = reply.sent_at + visibility
                    if attempt.interruption is None and settling.is_cancelling(reply.body):
                        self._cancel(attempt)
            return

"""Buffers what a run emits, and sends it in the background. Nothing here fails the job."""

from __future__ import annotations

import asyncio
import threading
from collections import deque
from collections.abc import Iterable
from contextvars import Context
from typing import Any, Protocol

import msgspec

from simpul.api_types import STREAM_BYTES_MAX, STREAM_VALUE_BYTES_MAX, EmitRequest, Emitted, EmittedItem
from simpul.common.payload import encode
from simpul.errors import AlreadyAcked, MessageNotKept, NotFound, ReceiptExpired, ReceiptSuperseded, SubscriptionUnknown
from simpul.queue.message import Attempt
from simpul.queue.settling import delivery_of
from simpul.steps.effects import Wait, Waiters
from simpul.tasks.runtime_client import RuntimeClient, is_async_client
from simpul.transport.call import Flow, call

INTERVAL_S = 0.1
"""The first item is sent at once. Then a run sends one request in this time, unless it flushes or fills a batch."""
_BATCH_BYTES = 32 * 1024
_ITEM_BYTES = 40
"""What an item counts beside its value and its step. So a batch has fewer than 1000 items."""
_GAP = EmittedItem(kind="gap")
_NEEDS_UPGRADE = "emits values that are dropped, because streams need release 0.14.0 on all nodes, with its scripts."
_DELIVERY_ENDED = (AlreadyAcked, ReceiptExpired, ReceiptSuperseded, SubscriptionUnknown)
_background: set[asyncio.Task[None]] = set()
"""An event loop has only weak references to its tasks."""


class Output(Protocol):
    """One call of a step's function, or the code outside of steps."""

    is_open: bool
    has_begun: bool

    @property
    def step(self) -> str | None: ...


class _OutsideSteps:
    step = None
    is_open = True
    has_begun = False


class Emitter:
    """Threads and tasks may use it concurrently. One request is in flight at a time."""

    def __init__(self, attempt: Attempt, client: RuntimeClient, loop: asyncio.AbstractEventLoop | None) -> None:
        """`loop` is the event loop of the job's function, if it has one."""
        self._attempt = attempt
        self._client = client
        self._loop = loop if is_async_client(client) else None
        self._lock = threading.Lock()
        self._waiters = Waiters()
        self._outside = _OutsideSteps()
        self._begun: set[str | None] = set()
        self._voided: set[str | None] = set()
        """The stale steps whose `begin` was emitted before their call."""
        self._pending: deque[tuple[EmittedItem | None, int]] = deque()
        """Items with their sizes. None marks the end of the job's output."""
        self._pending_bytes = 0
        self._number = 0
        self._added = self._settled = self._awaited = 0
        """How many items were added, how many of them are stored or lost, and for how many a flush waits."""
        self._stalled_at: int | None = None
        """`_settled` when a flush last timed out."""
        self._is_sending = self._has_overflowed = self._has_lost_batch = False
        self._is_complete = self._has_ended = self._is_off = False

    # -- adding items

    def emit(self, output: Output | None, value: Any) -> None:
        output = output or self._outside
        raw = self._encoded(value)
        with self._lock:
            if not output.is_open or self._has_ended:
                return
            self._begin(output)
            if raw is None:
                self._add(_GAP)
            else:
                self._add(EmittedItem(step=output.step, value=msgspec.Raw(raw)), len(raw))
        self._start_sending()

    def begin(self, output: Output) -> None:
        """The function of a step is called, so readers must forget the values of its earlier calls."""
        with self._lock:
            self._begin(output)
        self._start_sending()

    def void(self, step: str) -> None:
        """The step has failed, so readers must forget its values."""
        with self._lock:
            self._add(EmittedItem(kind="begin", step=step))
        self._start_sending()

    def void_stale(self, steps: Iterable[str | None]) -> None:
        """Voids the values of earlier runs that no longer count, because this run may not call their steps."""
        with self._lock:
            was_complete = self._is_complete
            for step in steps:
                if step not in self._begun and step not in self._voided:
                    self._voided.add(step)
                    self._add(EmittedItem(kind="begin", step=step))
            if was_complete:
                self._complete()
        self._start_sending()

    def complete(self) -> None:
        """The function has returned. If this mark is not stored, the stream of the finished job ends with a gap."""
        with self._lock:
            self._complete()
        self._start_sending()

    def end(self) -> None:
        """The run has ended. What is pending is still sent, until a request fails."""
        self._has_ended = True
        self._waiters.notify()

    def _encoded(self, value: Any) -> bytes | None:
        try:
            if len(raw := encode(value)) > STREAM_VALUE_BYTES_MAX:
                raise ValueError(f"it has {len(raw)} bytes, and the limit is {STREAM_VALUE_BYTES_MAX}")
        except Exception as error:  # the serializer of a model may raise anything
            self._attempt.warn_once("has a gap in its stream, because a value cannot be emitted: %s.", error)
            return None
        return raw

    def _begin(self, output: Output) -> None:
        if output.has_begun:
            return
        output.has_begun = True
        self._begun.add(output.step)
        if output.step in self._voided:
            self._voided.remove(output.step)
        else:
            self._add(EmittedItem(kind="begin", step=output.step))

    def _complete(self) -> None:
        if not self._is_complete:
            self._add(None)

    def _add(self, item: EmittedItem | None, value_bytes: int = 0) -> None:
        if self._is_off or self._has_ended:
            return
        step_bytes = len(msgspec.json.encode(item.step)) if item and item.step else 0
        size = _ITEM_BYTES + step_bytes + value_bytes
        self._pending.append((item, size))
        self._pending_bytes += size
        self._added += 1
        self._is_complete = item is None
        while self._pending_bytes > STREAM_BYTES_MAX:  # the newest stay, as in Redis
            self._pending_bytes -= self._pending.popleft()[1]
            self._has_overflowed = True

    # -- sending them

    def flush(self, timeout_s: float) -> Flow[bool]:
        """Waits until the items so far are stored, and returns whether they are, or a gap in their place. It does not
        wait again for a request that has outlasted a flush.
        """
        with self._lock:
            self._awaited = target = self._added
        if self._settled < target and self._settled != self._stalled_at:
            self._waiters.notify()
            yield Wait(self._waiters, lambda: self._settled >= target, timeout_s)
        if self._settled < target:
            self._stalled_at = self._settled
            return False
        return not self._has_lost_batch

    def _start_sending(self) -> None:
        with self._lock:
            was_sending = self._is_sending
            self._is_sending = was_sending or bool(self._pending)
            must_start = self._is_sending and not was_sending
        if not must_start:
            if self._pending_bytes >= _BATCH_BYTES:
                self._waiters.notify()
            return
        try:
            if self._loop is None:
                threading.Thread(target=self._run_sender, name="simpul-emit", daemon=True).start()
            else:
                self._loop.call_soon_threadsafe(self._create_sender, context=Context())
        except RuntimeError as error:  # no further thread can start, or the loop is closed
            self._attempt.warn_once("has a gap in its stream: %s", error)
            self._turn_off()

    def _run_sender(self) -> None:
        self._client._run(self._send_all())

    def _create_sender(self) -> None:
        task = asyncio.create_task(self._client._run(self._send_all()))
        _background.add(task)
        task.add_done_callback(_background.discard)

    def _send_all(self) -> Flow[None]:
        while (batch := self._next_batch()) is not None:
            request, reached = batch
            reply = yield from self._send(request)
            if reply is not None and reply.stale_steps:
                self.void_stale(reply.stale_steps)
                if self._awaited >= reached and self._pending:
                    continue  # a flush also waits for these
            self._settled = max(self._settled, reached)
            self._waiters.notify()
            yield Wait(self._waiters, self._is_urgent, INTERVAL_S)

    def _is_urgent(self) -> bool:
        return self._awaited > self._settled or self._pending_bytes >= _BATCH_BYTES or self._has_ended

    def _next_batch(self) -> tuple[EmitRequest, int] | None:
        """The next request, and the value of `_settled` after it."""
        with self._lock:
            if not self._pending:
                self._is_sending = False
                return None
            items = [_GAP] if self._has_overflowed else []
            self._has_overflowed = False
            batch_bytes = 0
            while self._pending and batch_bytes < _BATCH_BYTES:
                item, size = self._pending.popleft()
                batch_bytes += size
                if item is not None:
                    items.append(item)
            self._pending_bytes -= batch_bytes
            self._number += 1
            has_more = bool(self._pending) or not self._is_complete
            delivery = delivery_of(self._attempt.message)
            request = EmitRequest(number=self._number, items=items, more=has_more or None, **delivery)
            return request, self._added - len(self._pending)

    def _send(self, request: EmitRequest) -> Flow[Emitted | None]:
        """A batch that fails is not repeated. The node sees the skipped number, and stores a gap."""
        try:
            reply = msgspec.json.decode((yield call(request)).body, type=Emitted)
        except Exception as error:
            self._on_error(error)
            return None
        self._has_lost_batch = reply.reason == "script_absent"
        if reply.reason == "script_absent":
            self._attempt.warn_once(_NEEDS_UPGRADE)
        elif reply.dropped:
            self._attempt.warn_once("has a gap in its stream, because Redis is nearly full.")
        return reply

    def _on_error(self, error: Exception) -> None:
        self._has_lost_batch = True
        if isinstance(error, MessageNotKept):
            self._attempt.warn_once("emits values that are dropped. A stream needs `keep` on the task or the topic.")
            self._turn_off()
        elif isinstance(error, _DELIVERY_ENDED) or self._has_ended:
            self._turn_off()
        elif isinstance(error, NotFound):
            self._attempt.warn_once(_NEEDS_UPGRADE)
        else:
            self._attempt.warn_once("has a gap in its stream: %s", error)

    def _turn_off(self) -> None:
        with self._lock:
            self._is_off = self._has_lost_batch = True
            self._pending.clear()
            self._pending_bytes = 0
            self._settled = self._added
        self._waiters.notify()

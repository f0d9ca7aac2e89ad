"""Gathers messages into the calls of a bulk worker.

The dispatcher, the leases and the settler see single messages. The wrapped pool sees one delivery for each call, whose
`members` are the messages. If a call with several fails, each runs again alone, and only that outcome counts.
Once a hook has needed a header in which they differed, each call has messages with one value of that header.
"""

from __future__ import annotations

import asyncio
import logging
from collections import defaultdict, deque
from collections.abc import Callable, Iterator, Sequence
from typing import TypeVar

from simpul.common.clock import steady_s
from simpul.queue.failure import Failure
from simpul.queue.message import Attempt
from simpul.worker.execution import Outcome, release
from simpul.worker.pipeline.delivery import Delivery
from simpul.worker.pipeline.handler_pool import HandlerPool, MakePool, Owner
from simpul.worker.registration import BulkOptions, RegisteredWorker

Member = TypeVar("Member", bound=Attempt)
_log = logging.getLogger("simpul")


def must_rerun_alone(member: Attempt, call: Attempt, outcome: Outcome) -> bool:
    """Whether a message has no outcome yet, because any other message of its call may have caused the failure."""
    if not isinstance(outcome, Failure) or not call.has_several_messages:
        return False
    applies_to_all = outcome.delay is not None or not outcome.count_attempt  # a Retry, or the stop timeout
    return not applies_to_all and not member.message.is_settled and member.interruption is None


def grouped_by(headers: Sequence[str], attempts: Sequence[Member]) -> list[list[Member]]:
    """Lists of the messages that agree in these headers, in the order of their first messages."""
    groups = defaultdict[tuple[str | None, ...], list[Member]](list)
    for attempt in attempts:
        groups[tuple(map(attempt.message.headers.get, headers))].append(attempt)
    return list(groups.values())


class BulkPool(HandlerPool):
    """Wraps another pool, and is its `Owner`. Each message is in `_gathered`, in `_reruns`, or in one of `_calls`."""

    def __init__(
        self,
        worker: RegisteredWorker,
        owner: Owner,
        pool: MakePool,
        options: BulkOptions,
        requeue: Callable[[list[Delivery]], None],
    ) -> None:
        super().__init__(worker, owner)
        self._options = options
        self._requeue = requeue
        self._gathered: deque[Delivery] = deque()
        self._reruns: deque[Delivery] = deque()
        """The messages of failed calls. Each runs alone, before any gathered message."""
        self._calls: dict[Delivery, deque[Delivery]] = {}
        """The calls in the wrapped pool, each with the queue that its messages came from."""
        self._abandoned: set[Delivery] = set()
        """Those of `_calls` that have exceeded their time limit, and have no slot any more."""
        self._grouping_headers: list[str] = []
        self._linger_until: float | None = None
        """None until a slot is free for the gathered messages."""
        self._timer: asyncio.Handle | None = None
        self._is_closed = False
        self._pool = pool(worker, self)

    @property
    def concurrency(self) -> int:
        return self._pool.concurrency * self._options.max

    # -- starting calls

    def begin(self, delivery: Delivery) -> None:
        self.begin_all([delivery])

    def begin_all(self, deliveries: list[Delivery]) -> None:
        self._gathered.extend(deliveries)
        self._start_calls()

    def _check_soon(self) -> None:
        """Waits for the next iteration of the event loop, because the wrapped pool is still changing its state."""
        self._cancel_timer()
        self._timer = asyncio.get_running_loop().call_soon(self._start_calls)

    def _cancel_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()

    def _start_calls(self) -> None:
        self._cancel_timer()
        while self._reruns and self._has_free_slot():
            self._start_call([self._reruns.popleft()], self._reruns)
        while self._gathered and self._has_free_slot():
            if self._linger_until is None:
                self._linger_until = steady_s() + self._options.linger_s
            left_s = self._linger_until - steady_s()
            if left_s > 0 and self._may_linger():
                self._timer = asyncio.get_running_loop().call_later(left_s, self._start_calls)
                return
            members, others = self._take_list()
            if not others:  # otherwise those have already lingered
                self._linger_until = None
            self._gathered.extendleft(reversed(others))
            self._start_call(members, self._gathered)
        if not self._gathered:
            self._linger_until = None

    def _has_free_slot(self) -> bool:
        return not self._is_closed and len(self._calls) - len(self._abandoned) < self._pool.concurrency

    def _may_linger(self) -> bool:
        """A message with an ordering key never lingers, because it holds back the next message of that key. Nor does a
        list that would lose its turn to another topic.
        """
        if len(self._gathered) >= self._options.max or self._pool.is_contended:
            return False
        return not any(delivery.message.key or delivery.message.handle_alone for delivery in self._gathered)

    def _take_list(self) -> tuple[list[Delivery], list[Delivery]]:
        """Removes up to `max` messages. Returns those that may share a call with the first, and the others."""
        taken = [self._gathered.popleft() for _ in range(min(len(self._gathered), self._options.max))]
        if not self._grouping_headers:
            return taken, []
        members = grouped_by(self._grouping_headers, taken)[0]
        chosen = set(members)
        return members, [delivery for delivery in taken if delivery not in chosen]

    def _start_call(self, members: list[Delivery], queue: deque[Delivery]) -> None:
        call = Delivery(self._worker.message_of(members[0].delivery), members[0].worker_name)
        call.set_members(members)
        call.time_limit_s = self._worker.options.time_limit
        self._calls[call] = queue
        self._pool.begin(call)

    # -- as the owner of the wrapped pool

    def handled(self, call: Delivery, outcome: Outcome, ended_at: float) -> None:
        if call not in self._calls:
            return  # `give_up` has reported it
        del self._calls[call]
        self._abandoned.discard(call)
        call.state = "ended"
        reruns = []
        for member in call.members:
            if must_rerun_alone(member, call, outcome):
                member.message._reset_content()
                reruns.append(member)
            else:
                member.began_at = call.began_at
                member.message._job_context = call.message._job_context
                self.owner.handled(member, outcome, ended_at)
        release(call, outcome if reruns else None)  # otherwise the settler still logs the failure
        if self._is_closed:
            self._requeue(reruns)
            return
        if isinstance(outcome, Failure) and outcome.mixed_header is not None:
            self._group_by(outcome.mixed_header)
            self._gathered.extendleft(reversed(reruns))
            self._linger_until = steady_s()  # they have already lingered
        else:
            self._reruns.extend(reruns)
        self._check_soon()

    def _group_by(self, header: str) -> None:
        if header not in self._grouping_headers:
            self._grouping_headers.append(header)
            _log.info(
                "A hook reads the header %r, so each list of the bulk worker of %s now has one value of it. If the "
                "function reads that header from each message, let the hook skip this topic, and lists stay long.",
                header,
                self._worker.topic.name,
            )

    def abandoned(self, call: Delivery, ended: asyncio.Event, report: Callable[[], None]) -> None:
        self._abandoned.add(call)
        self._check_soon()
        self.owner.abandoned(call, ended, report)

    def skipped(self, call: Delivery) -> None:
        del self._calls[call]
        for member in call.members:
            self.owner.skipped(member)
        self._check_soon()

    def wake(self) -> None:
        self._check_soon()
        self.owner.wake()

    # -- running calls

    def running(self) -> list[Delivery]:
        """Calls, not messages. So a time limit or a stop interrupts a call, and the cancel of a message does not."""
        return self._pool.running()

    def is_stalled(self) -> bool:
        return self._pool.is_stalled()

    def interrupt(self, call: Delivery) -> None:
        self._pool.interrupt(call)

    async def stop(self, calls: list[Delivery]) -> None:
        await self._pool.stop(calls)

    def kill_running(self) -> bool:
        return self._pool.kill_running()

    def give_up(self, call: Delivery, failure: Failure) -> None:
        self.handled(call, failure, steady_s())

    # -- waiting messages

    def _dissolve_waiting_calls(self) -> None:
        for call in reversed(list(self._pool.withdraw_waiting())):
            queue = self._calls.pop(call)
            queue.extendleft(reversed(call.members))
        self._check_soon()

    def withdraw(self, delivery: Delivery) -> bool:
        self._dissolve_waiting_calls()
        for queue in (self._gathered, self._reruns):
            if delivery in queue:
                queue.remove(delivery)
                return True
        return False

    def withdraw_waiting(self) -> Iterator[Delivery]:
        """Reruns stay. If they were requeued, they could fail together for ever without using an attempt."""
        self._dissolve_waiting_calls()
        while self._gathered:
            yield self._gathered.popleft()

    def close(self) -> list[Delivery]:
        self._is_closed = True
        gathered = list(self.withdraw_waiting())
        reruns = list(self._reruns)
        self._reruns.clear()
        return reruns + gathered

    def end(self) -> None:
        self._is_closed = True
        self._pool.end()

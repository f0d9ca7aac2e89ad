"""What a durable job has stored, and the requests with which one run reads and extends it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

import msgspec

from simpul import api_types
from simpul.api_types import STEPS_MAX, Step
from simpul.common.clock import steady_s
from simpul.common.payload import decode
from simpul.common.payload.values import Packed
from simpul.queue import settling
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.delivery import journal_request
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.control_entries import ControlEntry, FailureEntry, parse_name
from simpul.steps.storage.entries import is_open
from simpul.steps.storage.failure_entries import StoredFailure, failures_in, in_order_of_events
from simpul.steps.storage.writer import FailureWriter, StepWriter
from simpul.transport.call import Flow, Result, call


class Signal(NamedTuple):
    """The signal that has ended `RunningJob.wait_for_any`."""

    name: str
    data: Any


class Journal:
    def __init__(self, run: Run) -> None:
        self.receipt_fields = settling.delivery_of(run.attempt.message)
        """The fields that name the delivery in each request."""
        self.is_scoped = False
        """False if a worker of 0.19.0 or earlier has stored a call first. The job then keeps that release's rules."""
        self.earlier_steps: dict[str, Step] = {}
        """The steps as this run has found them."""
        self.has_nested = False
        """Whether one of those is a call inside a step, or a control entry."""
        self.control_entries: dict[str, ControlEntry] = {}
        """Those among the nested `earlier_steps`, by name."""
        self.open_steps: dict[str, Step] = {}
        """The steps that wait for their next attempt or their children."""
        self.failures: dict[str, StoredFailure] = {}
        """The failures to which an earlier run has reacted, by the names of their entries."""
        self.still_waiting: set[str] = set()
        """The steps whose children this run need not check."""
        self.children_may_share_key = False
        """Whether a child may have the topic and the ordering key of this job."""
        self.positions: dict[str, int] = {}
        """The position of each step that has ended."""
        self.signals: dict[str, msgspec.Raw] = {}
        self.cleanups: dict[str, api_types.Cleanup] = {}
        self.writer = StepWriter(run, self.positions)
        self._failure_writer = FailureWriter(self.writer, run.steps)
        self._run = run
        self._redis_ahead_s = 0.0
        """The time of Redis minus `steady_s`."""

    def load(self) -> Flow[api_types.RunJournal]:
        reply = yield call(journal_request(self._run.attempt))
        stored = msgspec.json.decode(reply.body, type=api_types.RunJournal)
        self.is_scoped = bool(stored.scoped)
        self.earlier_steps = {step.name: step for step in stored.steps}
        nested = [step.name for step in stored.steps if step.nested]
        self.has_nested = bool(nested)
        self.control_entries = {name: entry for name in nested if (entry := parse_name(name))}
        self.open_steps = {step.name: step for step in stored.steps if is_open(step)}
        self.still_waiting = set(stored.still_waiting or ())
        self.children_may_share_key = bool(stored.children_may_share_key)
        self.failures = failures_in(stored.steps)
        ended = [step.name for step in stored.steps if step.state not in ("sleeping", "waiting")]
        if self.failures:
            ended = in_order_of_events(ended, self.failures)
        self.positions.update((name, position) for position, name in enumerate(ended))
        self.signals = {signal.name: signal.data for signal in stored.signals}
        self.cleanups = {cleanup.name: cleanup for cleanup in stored.cleanups or ()}
        if stored.has_stream:
            self._run.open_stream().void_stale(stored.stale_steps or ())
        self._redis_ahead_s = (stored.now_ms or 0) / 1000 - steady_s()
        return stored

    @property
    def is_full(self) -> bool:
        return len(self.positions) + len(self.open_steps) >= STEPS_MAX

    @property
    def has_failures(self) -> bool:
        """Whether caught failures take up some of its room."""
        return any(isinstance(parse_name(name), FailureEntry) for name in self.positions.copy())

    @property
    def unchanged_s(self) -> float:
        """The time since the last entry was stored. 0 if this run has stored one."""
        if not self.earlier_steps or not self.earlier_steps.keys() >= self.positions.copy().keys():
            return 0.0
        return steady_s() + self._redis_ahead_s - max(step.at_ms for step in self.earlier_steps.values()) / 1000

    def earlier_outcome(self, name: str) -> Step | None:
        stored = self.earlier_steps.get(name)
        return None if stored is None or stored.state in ("sleeping", "waiting") else stored

    def was_begun(self, name: str) -> bool:
        """Whether an earlier run has stored anything of this call: an outcome, an open entry, or a caught failure."""
        return name in self.earlier_steps or FailureEntry(name, 1).name in self.earlier_steps

    def has_started_timer(self, name: str) -> bool:
        """Whether an earlier run has started this sleep, or the timeout of this wait."""
        stored = self.earlier_steps.get(name)
        return bool(stored and stored.until_ms)

    def backoff_left_s(self, step: Activity) -> float:
        """Of a backoff that an earlier run has begun."""
        stored = self.earlier_steps.get(step.name)
        return stored.until_ms / 1000 - self._redis_ahead_s - steady_s() if stored and stored.until_ms else 0.0

    def signal_of(self, wait: Step) -> Signal:
        """The signal that a wait has received."""
        name = wait.signal or wait.name
        return Signal(name, decode(self.signals[name]))

    def store(self, step: Activity, pack: Callable[[], Packed]) -> Flow[Step]:
        stored = yield from self.writer.store(step, pack)
        self.open_steps.pop(step.name, None)
        return stored

    def update(
        self,
        step: Activity,
        request: api_types.FailStepRequest | api_types.ChildrenRequest,
        problem: str,
        parse: Callable[[bytes], Result],
        entry_of: Callable[[Result], Step],
    ) -> Flow[Result]:
        """Sends a request that stores a failure or children, and so may leave the step open."""

        def send() -> Flow[Result]:
            response = parse((yield from self._failure_writer.write(step, request, problem)))
            if is_open(entry := entry_of(response)):
                self.open_steps[step.name] = entry
            else:
                self._failure_writer.on_concluded(entry)
                self.open_steps.pop(step.name, None)
                self.positions.setdefault(step.name, len(self.positions))
            return response

        return self.writer.submit(step, send())

    def record(self, response: api_types.Suspension) -> None:
        """Adds the outcome that a node has stored instead of suspending the job."""
        step = response.step
        if response.data is not msgspec.UNSET:
            self.signals[step.signal or step.name] = response.data
        if not is_open(step):
            self.positions.setdefault(step.name, len(self.positions))

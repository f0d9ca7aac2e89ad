"""Performs the calls of a job in blocking or async code. Their rules are the flows of `Steps`, which both share."""

from __future__ import annotations

import asyncio
import inspect
from typing import Any, TypeVar, cast

from simpul.common.arguments.function_checks import finished
from simpul.common.cached_property import cached_property
from simpul.common.seconds import Seconds, to_seconds
from simpul.error import JobCancelled
from simpul.queue import job_spans
from simpul.steps.calls.retrying import StepCall
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import RunEnded
from simpul.steps.replay.sent_messages import SentMessages
from simpul.steps.steps import Steps
from simpul.steps.storage.journal import Signal
from simpul.steps.streams.step_output import StepOutput
from simpul.tasks.runtime_client import is_async_client
from simpul.tasks.skipped_steps import record_skipped_step
from simpul.transport.call import Flow
from simpul.transport.flow_driver import run_flow, run_flow_async

Result = TypeVar("Result")

_STOP_POLL_S = 0.1


class JobCalls:
    """Its parts are created at first use, because most jobs have no steps."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._attempt = run.attempt

    @cached_property
    def steps(self) -> Steps:
        return Steps(self.run, self.sent)

    @cached_property
    def sent(self) -> SentMessages:
        return SentMessages(self.run)

    @property
    def has_steps(self) -> bool:
        return "steps" in vars(self)

    @cached_property
    def _has_async_client(self) -> bool:
        return is_async_client(self.run.client)

    def refuse_in_bulk_call(self) -> None:
        if self._attempt.members:
            raise TypeError(
                "A bulk worker has no steps, waits, children, cleanups, stream or progress, because each belongs to "
                "one message. Use a task or topic.worker."
            )

    def _check_before(self, name: str, kind: str) -> None:
        """A cleanup is stored also after a cancel, because that is when it is needed."""
        self.refuse_in_bulk_call()
        if kind != "cleanup" and self._attempt.poll_interruption() is not None:
            if kind == "step" and isinstance(self._attempt.interruption, JobCancelled):
                record_skipped_step(self._attempt, name)
            self._attempt.raise_if_interrupted()

    def start(self, name: str, kind: str) -> Activity:
        self._check_before(name, kind)
        if self._has_async_client:
            raise TypeError(
                "This is an async job: await job.astep(), job.asleep(), job.await_signal(), job.await_any_signal(), "
                "job.areceive(), job.achild(), job.achildren() or job.aon_failure()."
            )
        return self.steps.start(name, kind, None)

    async def start_async(self, name: str, kind: str) -> Activity:
        self._check_before(name, kind)
        # The worker will cancel the job, end its process, or let it continue.
        while self._attempt.is_past_stop_timeout and kind != "cleanup":  # noqa: ASYNC110 - the job may have other loops
            await asyncio.sleep(_STOP_POLL_S)
        try:
            return self.steps.start(name, kind, asyncio.current_task())
        except RunEnded:
            await self._delay_refusal()
            raise

    def run_step(self, step: Activity, step_call: StepCall) -> Any:
        function, args, kwargs = step_call
        stored = run_flow(self.run.client, self.steps.begin(step))
        if stored is not None:
            return self.steps.replay(step, stored, function)
        with (
            self.steps.running(step),
            StepOutput(self.run, step.name),
            job_spans.of_step(self._attempt, step.given_name),
        ):
            result = finished(function, function(*args, **kwargs))
        return run_flow(self.run.client, self.steps.store(step, function, result))

    async def run_step_async(self, step: Activity, step_call: StepCall) -> Any:
        function, args, kwargs = step_call
        try:
            stored = await run_flow_async(self.run.client, self.steps.begin(step))
            if stored is not None:
                return self.steps.replay(step, stored, function)
            with (
                self.steps.running(step),
                StepOutput(self.run, step.name),
                job_spans.of_step(self._attempt, step.given_name),
            ):
                called = function(*args, **kwargs)
                result = await called if inspect.isawaitable(called) else called
            return await run_flow_async(self.run.client, self.steps.store(step, function, result))
        except RunEnded:
            await self._delay_refusal()
            raise

    def pause(self, name: str, kind: str, seconds: Seconds | None, signals: list[str] | None = None) -> Signal:
        pause = self.start(name, kind)
        return cast(Signal, run_flow(self.run.client, self.steps.pause(pause, to_seconds(seconds), signals)))

    async def pause_async(
        self, name: str, kind: str, seconds: Seconds | None, names: list[str] | None = None
    ) -> Signal:
        pause = await self.start_async(name, kind)
        return cast(Signal, await self.run_pausing(self.steps.pause(pause, to_seconds(seconds), names)))

    async def run_pausing(self, flow: Flow[Result]) -> Result:
        try:
            return await run_flow_async(self.run.client, flow)
        except RunEnded:
            await self._delay_refusal()
            raise

    async def _delay_refusal(self) -> None:
        await run_flow_async(self.run.client, self.run.delay_refusal(asyncio.current_task()))

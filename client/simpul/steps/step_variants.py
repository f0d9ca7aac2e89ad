"""The steps that `RunningJob.retrying` and `RunningJob.pivot` make."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import ParamSpec, TypeVar, cast

from simpul.common.seconds import Seconds, require_seconds, to_seconds
from simpul.steps.calls.retrying import RetryPolicy, StepCall, run_with_retries
from simpul.steps.job_calls import JobCalls
from simpul.transport.flow_driver import run_flow

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")

_MAX_BACKOFF_S = 3600.0


class RetryingSteps:
    """Steps that are retried without using the job's attempts. Made by `RunningJob.retrying`."""

    def __init__(self, calls: JobCalls, policy: RetryPolicy, *, is_pivot: bool = False) -> None:
        self._calls = calls
        self._policy = policy
        self._is_pivot = is_pivot

    def pivot(self) -> RetryingSteps:
        """The same steps as the point of no return: see `RunningJob.pivot`."""
        return RetryingSteps(self._calls, self._policy, is_pivot=True)

    def step(
        self, name: str, function: Callable[Arguments, Result], /, *args: Arguments.args, **kwargs: Arguments.kwargs
    ) -> Result:
        """Like `RunningJob.step`. Raises StepFailed after the last attempt or a Reject, in every later run too."""
        if self._policy.timeout is not None:
            raise TypeError(
                f"The step {name!r} cannot have a timeout, because nothing can stop a blocking function. Use astep() "
                "with an async function, or set a timeout on the calls inside the step."
            )
        step = self._calls.start(name, "step")
        step.is_pivot = self._is_pivot
        flow = run_with_retries(self._calls.steps, step, self._policy, StepCall(function, args, kwargs))
        return cast(Result, run_flow(self._calls.run.client, flow))

    async def astep(
        self,
        name: str,
        function: Callable[Arguments, Awaitable[Result]],
        /,
        *args: Arguments.args,
        **kwargs: Arguments.kwargs,
    ) -> Result:
        """`step` for async code."""
        step = await self._calls.start_async(name, "step")
        step.is_pivot = self._is_pivot
        flow = run_with_retries(self._calls.steps, step, self._policy, StepCall(function, args, kwargs))
        return cast(Result, await self._calls.run_pausing(flow))


class PivotSteps:
    """Steps that drop the job's cleanups when their function has returned. Made by `RunningJob.pivot`."""

    def __init__(self, calls: JobCalls) -> None:
        self._calls = calls

    def step(
        self, name: str, function: Callable[Arguments, Result], /, *args: Arguments.args, **kwargs: Arguments.kwargs
    ) -> Result:
        """Like `RunningJob.step`. The cleanups are dropped even if the result cannot be stored."""
        step = self._calls.start(name, "step")
        step.is_pivot = True
        return cast(Result, self._calls.run_step(step, StepCall(function, args, kwargs)))

    async def astep(
        self,
        name: str,
        function: Callable[Arguments, Awaitable[Result]],
        /,
        *args: Arguments.args,
        **kwargs: Arguments.kwargs,
    ) -> Result:
        """`step` for async code."""
        step = await self._calls.start_async(name, "step")
        step.is_pivot = True
        return cast(Result, await self._calls.run_step_async(step, StepCall(function, args, kwargs)))

    def retrying(
        self,
        attempts: int = 5,
        *,
        backoff: Seconds = 1,
        max_backoff: Seconds | None = None,
        timeout: Seconds | None = None,
    ) -> RetryingSteps:
        """The same steps with their own attempts: see `RunningJob.retrying`."""
        return RetryingSteps(self._calls, retry_policy(attempts, backoff, max_backoff, timeout), is_pivot=True)


def retry_policy(attempts: int, backoff: Seconds, max_backoff: Seconds | None, timeout: Seconds | None) -> RetryPolicy:
    """Takes the arguments of `RunningJob.retrying`."""
    longest = max(require_seconds(backoff), _MAX_BACKOFF_S) if max_backoff is None else max_backoff
    return RetryPolicy(attempts, to_seconds(backoff), to_seconds(longest), to_seconds(timeout))

"""Which call of a step's function an emitted value belongs to."""

from __future__ import annotations

from contextlib import suppress
from contextvars import ContextVar
from typing import Protocol

from simpul.steps.streams.emitter import Emitter


class _Run(Protocol):
    emitter: Emitter | None


class StepOutput:
    """A context manager around one call of a step's function. Tasks and threads that the call leaves behind keep it in
    their context, so their values never count for the step's next attempt.
    """

    is_open = True
    has_begun = False
    """Whether its `begin` was emitted."""

    def __init__(self, run: _Run, step: str) -> None:
        self.run = run
        self.step = step

    def __enter__(self) -> None:
        self._token = current_output.set(self)
        if self.run.emitter is not None:
            self.run.emitter.begin(self)

    def __exit__(self, *_: object) -> None:
        self.is_open = False
        with suppress(ValueError):  # the garbage collector closes a coroutine in another context
            current_output.reset(self._token)


current_output: ContextVar[StepOutput | None] = ContextVar("simpul_step_output", default=None)

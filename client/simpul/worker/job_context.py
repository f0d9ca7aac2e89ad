"""Chooses the context variables with which the jobs of a program's workers begin."""

from __future__ import annotations

from contextvars import Context, copy_context

from simpul.transport import tracing
from simpul.worker.stopping.stop_options import StopOptions


def job_context(options: StopOptions) -> Context:
    """The context in which the workers run. Each job gets a copy.

    Workers that are the whole program keep the variables that it has set up. Others may have been started in a request,
    whose user or tenant must not reach the jobs of anybody else, so they begin with none.
    """
    if options.block_ended is not None:
        return Context()
    if options.is_limited_call:
        return tracing.context_with_only_span()
    with tracing.outside_span():
        return copy_context()

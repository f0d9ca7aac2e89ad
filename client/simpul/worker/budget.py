"""The time budget of `stop_after`. `budget.ts` has the same rules.

At its end, the workers stop as after a signal, but the stop timeout does not begin, so nothing is interrupted.
`steps/waiting/step_gate.py` requeues the durable jobs that still run.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

from simpul.common.clock import steady_s
from simpul.error import NoAnswer

_CHECK_EVERY_S = 1.0
"""The timers of an event loop do not count the time for which the machine was suspended."""
_log = logging.getLogger("simpul")


class Budget:
    def __init__(self, seconds: float | None) -> None:
        self.ends_at = None if seconds is None else steady_s() + seconds
        """By `steady_s`, which all processes of a machine share."""

    @property
    def has_ended(self) -> bool:
        return self.ends_at is not None and steady_s() >= self.ends_at

    @contextmanager
    def limiting(self, stop: asyncio.Event) -> Iterator[asyncio.Event]:
        """Yields an event that is set with `stop`, or at the end of the budget."""
        if self.ends_at is None:
            yield stop
            return
        finish = asyncio.Event()
        watching = asyncio.create_task(_set_at(self.ends_at, stop, finish))
        try:
            yield finish
        finally:
            watching.cancel()


def no_response_error(urls: Sequence[str]) -> NoAnswer:
    """The error for a budget that has ended before any node responded to a client."""
    return NoAnswer(
        f"No node has responded to the worker at {', '.join(urls)} within its stop_after, so it has run no job.",
        "Check that the nodes are running, and that this program can reach their addresses.",
    )


async def _set_at(ends_at: float, stop: asyncio.Event, finish: asyncio.Event) -> None:
    while not stop.is_set() and (left_s := ends_at - steady_s()) > 0:
        with suppress(TimeoutError):
            await asyncio.wait_for(stop.wait(), min(left_s, _CHECK_EVERY_S))
    if not stop.is_set() and not finish.is_set():
        _log.info("stop_after has passed; finishing the running jobs and steps")
    finish.set()

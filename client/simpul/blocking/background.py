"""Runs a flow that no caller waits for, in a thread."""

from collections.abc import Callable
from functools import cache

from simpul.blocking.base_client import BaseClient
from simpul.blocking.threads import CallThreads, Timers
from simpul.common.clock import steady_s
from simpul.common.owner import process_owner
from simpul.transport.call import Flow


def run_later(client: BaseClient, delay_s: float, flow: Callable[[], Flow[None]]) -> Callable[[], None]:
    """Returns a function that cancels the flow, unless it has started."""
    timers, threads = _threads_of(process_owner())
    try:
        timer = timers.at(steady_s() + delay_s, lambda: threads.do(lambda: client._run(flow())))
    except RuntimeError:  # no thread can start, as during the interpreter's shutdown
        _threads_of.cache_clear()
        return lambda: None
    return lambda: timers.cancel(timer)


@cache
def _threads_of(_process: str) -> tuple[Timers, CallThreads]:
    """All clients of a process share them, because the thread of `Timers` never ends."""
    return Timers(), CallThreads("simpul-background")

"""Ends the jobs that still run when a worker's stop timeout expires, and requeues them without using an attempt.

1. No further step starts. Async functions are cancelled, and blocking ones get `WorkerStopped` at their next step or
   check. A function that ends within `UNWIND_S` has stored its steps and released its locks.
2. Child processes that still run a job are killed, with their process groups.
3. Any other function can only be stopped by the end of this process. Its job is requeued with a delay that outlasts the
   process, and its locks expire. The descendants of the process are killed last.
"""

from __future__ import annotations

import asyncio
import faulthandler
import logging
import sys
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import NoReturn

from simpul.worker.job_processes import exit_with_descendants
from simpul.worker.worker import Worker

UNWIND_S = 2.0
LEAVE_S = 0.5
"""How long heartbeats and relays get to stop. Nothing is lost without that."""
REQUEUE_S = 3.0
_MARGIN_S = 1.0
_STDERR = 2
_log = logging.getLogger("simpul")


async def end_running_jobs(
    workers: Sequence[Worker], stop_services: Callable[[], Awaitable[None]], error: BaseException | None
) -> None:
    """Returns only if all functions have ended. `error` is why the workers stop, unless they were asked to."""
    for worker in workers:
        worker.dispatcher.stop_running()
    with suppress(TimeoutError):
        async with asyncio.timeout(UNWIND_S):
            await _until_functions_end(workers)
    await _until_functions_end([worker for worker in workers if worker.dispatcher.handlers.kill_running()])
    if not any(worker.dispatcher.dispatched for worker in workers):
        return
    with suppress(TimeoutError):
        async with asyncio.timeout(LEAVE_S):
            await stop_services()
    if error is not None:
        _log.error("The worker has failed: %s", error)
    await _requeue_and_exit(workers, 0 if error is None else 1)


async def _until_functions_end(workers: Sequence[Worker]) -> None:
    for worker in workers:
        await worker.dispatcher.until_none_is_dispatched()


async def _requeue_and_exit(workers: Sequence[Worker], exit_code: int) -> NoReturn:
    exits_within_s = REQUEUE_S + _MARGIN_S
    delay_s = exits_within_s + _MARGIN_S
    _log.warning("The process exits to end the jobs that cannot be stopped. They are due again in %g s.", delay_s)
    # This watchdog also ends a process in which a job holds the GIL.
    faulthandler.dump_traceback_later(exits_within_s, exit=True, file=_STDERR)
    try:
        await asyncio.gather(*(worker.abandon(delay_s, REQUEUE_S) for worker in workers))
        logging.shutdown()
        sys.stdout.flush()
        sys.stderr.flush()
    finally:
        exit_with_descendants(exit_code)  # exit handlers could take any time, during which the threads would continue

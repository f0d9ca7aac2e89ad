"""Keeps the worker's own event loop running when a task that a job has created calls `sys.exit`.

asyncio stores such an exit in the task, and also raises it out of the loop. Once the loop continues, the job gets the
exit where it awaits that task.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import Coroutine
from traceback import walk_tb
from typing import Any, TypeVar

from simpul.lock.signal_exits import is_caused_by_any_signal
from simpul.steps.lifecycle.run_states import Phase
from simpul.steps.running_job import current_run

Result = TypeVar("Result")


def run_despite_job_exits(runner: asyncio.Runner, coroutine: Coroutine[Any, Any, Result]) -> Result:
    pid, main = os.getpid(), runner.get_loop().create_task(coroutine)

    async def await_main() -> Result:
        return await main

    while True:
        try:
            return runner.run(await_main())
        except SystemExit as error:
            if os.getpid() != pid or is_caused_by_any_signal(error) or not _is_from_task_of_job(error):
                raise


def _is_from_task_of_job(error: SystemExit) -> bool:
    """Whether the job is still running, too. Only the loops of asyncio show the callback that has raised an error."""
    for frame, _ in walk_tb(error.__traceback__):
        if frame.f_code is asyncio.Handle._run.__code__:
            handle = frame.f_locals["self"]
            run = handle._context.run(current_run)
            is_task = isinstance(getattr(handle._callback, "__self__", None), asyncio.Task)
            return is_task and run is not None and run.phase is not Phase.ENDED
    return False

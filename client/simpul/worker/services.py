"""Background work that runs for as long as the workers of a client do."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial

from simpul.error import SimpulError
from simpul.transport.call import Flow
from simpul.worker import task_schedules
from simpul.worker.registration import RegisteredWorker
from simpul.worker.sender import Sender

_RETRY_S = 2.0
_COMPARE_EVERY_S = 30.0
_log = logging.getLogger("simpul")


@asynccontextmanager
async def running_services(sender: Sender, workers: Sequence[RegisteredWorker]) -> AsyncIterator[None]:
    """Declares the schedules of the workers' tasks, and runs the outbox relays of the client with which they were
    registered. `sender` sends the requests.
    """
    topics = sorted({worker.topic.name for worker in workers})
    async with AsyncExitStack() as stack:
        for relay in workers[0].relays if workers else ():
            await stack.enter_async_context(relay.running(sender, topics))
        scheduling = [asyncio.create_task(_set_schedules(sender, worker)) for worker in workers]
        try:
            yield
        finally:
            for task in scheduling:
                task.cancel()
            await asyncio.gather(*scheduling, return_exceptions=True)


async def _set_schedules(sender: Sender, worker: RegisteredWorker) -> None:
    """No error stops the worker."""
    topic, tasks = worker.topic.name, task_schedules.scheduled_tasks(worker)
    known = await sender._run(task_schedules.other_times(worker))
    for task in tasks:
        try:
            await _retry(sender, partial(task_schedules.declare, worker, task))
        except Exception as error:
            is_from_hook = not isinstance(error, SimpulError)
            _log.error("The schedule %r of %r is not declared: %s", task.name, topic, error, exc_info=is_from_hook)
        else:
            if times := known.pop(task.name, None):
                text = "The schedule %r of %r has other times now, for all programs: %s (was %s)."
                _log.warning(text, task.name, topic, *reversed(times))
    try:
        await _retry(sender, partial(task_schedules.warn_of_leftovers, worker))
    except SimpulError as error:
        _log.debug("The schedules of %r are not checked: %s", topic, error)
    while tasks:  # this only warns, because the workers of two releases would overwrite each other for ever
        await asyncio.sleep(_COMPARE_EVERY_S)
        logged, known = known, await sender._run(task_schedules.other_times(worker))
        for name, times in known.items() - logged.items():
            _log.warning(
                "The schedule %r of %r publishes at other times: %s, but this worker declares %s. Another program has "
                "changed it, such as a worker of another release. Restart a worker that declares the right times.",
                *(name, topic, *times),
            )


async def _retry(sender: Sender, flow: Callable[[], Flow[None]]) -> None:
    """Outlasts an outage, because a worker may start before the cluster."""
    while True:
        try:
            return await sender._run(flow())
        except SimpulError as error:
            if error.retry == "no":
                raise
        await asyncio.sleep(_RETRY_S)

"""Lets one async test drive the blocking and the async client."""

import functools
import inspect
from collections.abc import Callable
from typing import Any

import msgspec
from simpul import AsyncSimpul
from simpul.queue.message import Attempt
from simpul.worker import execution


async def done(result: Any) -> Any:
    return await result if inspect.isawaitable(result) else result


def for_client(client: Any, function: Callable[..., Any]) -> Callable[..., Any]:
    """The function, as an async one if the client needs that."""

    @functools.wraps(function)
    async def as_async(*args: Any, **kwargs: Any) -> Any:
        return await done(function(*args, **kwargs))

    return as_async if isinstance(client, AsyncSimpul) else function


async def run_next_job(client: Any) -> None:
    """Runs one job of the topic whose task was registered last, and raises its error."""
    worker = client._workers[-1]
    (message,) = await done(worker.topic.consume())
    attempt = Attempt(message, "worker")
    if isinstance(client, AsyncSimpul):
        result = execution.result_or_raise(await execution.start_async(worker, attempt))
    else:
        result = execution.run(worker, attempt)
    await done(message.ack(result and msgspec.Raw(result.json)))

"""Registers one function for blocking and for async workers, as KIND says."""

import asyncio
import os
import threading
from functools import wraps

from simpul import AsyncSimpul, Simpul, current_job

TOPIC = os.environ["TOPIC"]
IS_ASYNC = os.environ.get("KIND") == "asyncio"
sp = AsyncSimpul() if IS_ASYNC else Simpul()


def as_handler(generator_function):
    """The function yields each call of the client, and gets its result. An async worker awaits the call first."""

    @wraps(generator_function)
    def blocking(*args):
        calls, result = generator_function(*args), None
        try:
            while True:
                result = calls.send(result)
        except StopIteration as end:
            return end.value

    @wraps(generator_function)
    async def awaiting(*args):
        calls, result = generator_function(*args), None
        try:
            while True:
                result = await calls.send(result)
        except StopIteration as end:
            return end.value

    handler = awaiting if IS_ASYNC else blocking
    del handler.__wrapped__
    return handler


def job_call(name, *args, job=None):
    """Calls `step` or `astep`, `sleep` or `asleep`, and so on."""
    return getattr(job or current_job(), f"a{name}" if IS_ASYNC else name)(*args)


def hang():
    return (asyncio.Event() if IS_ASYNC else threading.Event()).wait()

"""Closes old database connections around each job, as Django does around each request."""

from __future__ import annotations

import sys

from asgiref.sync import ThreadSensitiveContext, sync_to_async
from django.db import connections

from simpul import RunningJob


class JobConnections:
    """The hook for `around_every_job`, for both blocking and async jobs."""

    def __init__(self, job: RunningJob) -> None:
        self._own_thread = ThreadSensitiveContext()

    def __enter__(self) -> None:
        _close_old_connections()

    def __exit__(self, *_: object) -> None:
        _close_old_connections()

    async def __aenter__(self) -> None:
        """As in an ASGI request, the job's queries get their own thread, so no other job shares its connections."""
        if not _is_in_test():
            await self._own_thread.__aenter__()  # type: ignore[no-untyped-call]

    async def __aexit__(self, *error: object) -> None:
        if not _is_in_test():
            try:
                await sync_to_async(connections.close_all)()
            finally:
                await self._own_thread.__aexit__(*error)  # type: ignore[no-untyped-call]


def _close_old_connections() -> None:
    if not _is_in_test():
        for connection in connections.all(initialized_only=True):
            if not connection.in_atomic_block:
                connection.close_if_unusable_or_obsolete()


def _is_in_test() -> bool:
    """A test runner manages the connections itself, and may forbid any access to them."""
    return hasattr(getattr(sys.modules.get("django.test.utils"), "_TestState", None), "saved_data")

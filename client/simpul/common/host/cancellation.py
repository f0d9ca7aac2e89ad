"""Clean-up after a cancellation."""

from __future__ import annotations

import asyncio
import sys
from contextlib import AbstractContextManager, nullcontext


def shielded() -> AbstractContextManager[object]:
    """A block whose awaits a cancel scope of anyio does not interrupt. Use it for clean-up that ends by itself.

    asyncio cancels a task once. anyio, and so Starlette and FastAPI, cancels every later `await` in the scope, too.
    `Task.cancel()` still interrupts the block. In blocking code, this does nothing.
    """
    scope = getattr(sys.modules.get("anyio"), "CancelScope", None)
    if scope is None or asyncio._get_running_loop() is None or asyncio.current_task() is None:
        return nullcontext()
    shield: AbstractContextManager[object] = scope(shield=True)
    return shield

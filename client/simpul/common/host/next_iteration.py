"""Lets the event loop run its other callbacks."""

from __future__ import annotations

from collections.abc import Generator
from types import coroutine


@coroutine
def next_iteration() -> Generator[None, None, None]:
    """Does what `asyncio.sleep(0)` does. A program's tests may replace that function with one that never yields."""
    yield

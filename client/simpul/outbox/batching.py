"""Splits the work of an outbox into queries of a bounded size, and runs its lookups concurrently."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Iterator, Sequence
from typing import Any, TypeVar

Item = TypeVar("Item")

BATCH_SIZE = 100


def batches(items: Sequence[Item]) -> Iterator[Sequence[Item]]:
    return (items[start : start + BATCH_SIZE] for start in range(0, len(items), BATCH_SIZE))


async def concurrently(work: Callable[[], Coroutine[Any, Any, None]], count: int) -> None:
    """Runs `count` calls of `work`, and raises the first error. A single call needs no event loop."""
    if count <= 1:
        await work()
        return
    for error in await asyncio.gather(*(work() for _ in range(count)), return_exceptions=True):
        if error is not None:
            raise error

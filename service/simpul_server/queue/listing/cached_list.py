"""Cached list of all topics. A long list is kept for some seconds, because it is slow to make."""

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any, Generic, TypeVar

from simpul_server.runtime.shielding import shielded

KEPT_FROM = 500
"""Shorter lists are not cached."""
KEPT_S = 10.0

Value = TypeVar("Value")


class CachedList(Generic[Value]):
    """Cached values, one list per partition."""

    def __init__(self, make: Callable[[], Coroutine[Any, Any, list[list[Value]]]]) -> None:
        self._make = make
        self._lists: list[list[Value]] = []
        self._made_at = -KEPT_S
        self._making: asyncio.Task[list[list[Value]]] | None = None

    async def get(self) -> list[list[Value]]:
        """The lists, from the cache or newly made. Raises what making them raises."""
        age_s = asyncio.get_running_loop().time() - self._made_at
        if age_s < KEPT_S and sum(map(len, self._lists)) >= KEPT_FROM:
            return self._lists
        if self._making is None or self._making.done():
            self._making = asyncio.create_task(self._renew(), name="list of topics")
        return await shielded(self._making)

    async def _renew(self) -> list[list[Value]]:
        self._lists = await self._make()
        self._made_at = asyncio.get_running_loop().time()
        return self._lists

"""Concurrent locks of the async client, and a rival that asks for the same locks while they are held."""

import asyncio
from contextlib import suppress

from simpul import AsyncHeld, AsyncSimpul, LockHeld

LOCKS = 6
"""The locks that are taken together."""
HOLD_S = 0.05


class ConcurrentLocks:
    """Each round has names of its own, so that a failed release does not block the next."""

    def __init__(self, url: str, timeout_s: float) -> None:
        self.client = AsyncSimpul(url, timeout=timeout_s)
        self.held_twice: list[str] = []
        self._rival = AsyncSimpul(url, timeout=timeout_s)

    async def hold_several(self, prefix: str) -> None:
        """Raise the error of a caller, if one has failed."""
        names = [f"{prefix}-{number}" for number in range(LOCKS)]
        holds: dict[str, AsyncHeld] = {}
        work_done = asyncio.Event()

        async def hold(client: AsyncSimpul, name: str) -> None:
            with suppress(LockHeld):
                async with client.lock(name, wait=0) as held:
                    if name in holds and holds[name].left and held.left:
                        self.held_twice.append(name)
                    holds[name] = held
                    if client is self.client:
                        await work_done.wait()

        holders = asyncio.gather(*(hold(self.client, name) for name in names), return_exceptions=True)
        await asyncio.sleep(HOLD_S)
        outcomes = await asyncio.gather(*(hold(self._rival, name) for name in names), return_exceptions=True)
        work_done.set()
        for error in filter(None, outcomes + await holders):
            raise error

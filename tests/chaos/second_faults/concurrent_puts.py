"""Concurrent puts of the async client, and a rival that overwrites values whose puts are still pending."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from simpul import AsyncSimpul, SimpulError
from simpul.aio import combined_calls

from tests.chaos.second_faults.verdict import OK
from tests.harness.clients.counting_client import CountingClient

PUTS = 6
"""The puts that begin together. The first one is sent alone."""
POLL_S = 0.02
NEWER = "the rival's value"


class ConcurrentPuts:
    """Each put has a key of its own, which is also its value."""

    def __init__(self, url: str, timeout_s: float) -> None:
        # With the real pause, no puts would be combined any more when the second fault strikes.
        combined_calls.PAUSE_S = 0.3
        self.client = CountingClient(url, timeout=timeout_s)
        self.outcomes: dict[str, str] = {}
        self.overwritten: set[str] = set()
        """The keys for which the rival's put was acknowledged."""
        self._rival = AsyncSimpul(url, timeout=timeout_s)

    async def put_several(self, name: str) -> str:
        """Return OK if all puts were acknowledged, and otherwise the `retry` of an error."""
        keys = [f"{name}-{number}" for number in range(PUTS)]
        puts = asyncio.gather(*map(self._put, keys))
        while not puts.done() and keys[-1] not in self.overwritten:
            await self._overwrite(keys[-1])
            await asyncio.wait([puts], timeout=POLL_S)
        await puts
        return next((self.outcomes[key] for key in keys if self.outcomes[key] != OK), OK)

    async def _put(self, key: str) -> None:
        try:
            await self.client.put(key, key)
        except SimpulError as error:
            self.outcomes[key] = error.retry
        else:
            self.outcomes[key] = OK

    async def _overwrite(self, key: str) -> None:
        with suppress(SimpulError):
            if entry := await self._rival.entry(key):
                await self._rival.put(key, NEWER, if_version=entry.version)
                self.overwritten.add(key)


def effects_of_puts(values: Mapping[str, Any], overwritten: set[str]) -> list[str]:
    """The key of each put that the final `values` show, and once more if it has replaced the rival's newer value."""
    stored = [key for key, value in values.items() if value in (key, NEWER)]
    return stored + [key for key in stored if key in overwritten and values[key] != NEWER]

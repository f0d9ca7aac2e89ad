"""Concurrent rate limits of the async client. Each has a key of its own, whose count shows how often it took effect."""

import asyncio

from simpul import AsyncSimpul, SimpulError

from tests.chaos.second_faults.verdict import OK
from tests.harness.clients.counting_client import CountingClient

CALLS = 4
"""The calls that begin together. The first one is sent alone."""
LIMIT, PER_S = 100, 86_400


class ConcurrentRateLimits:
    def __init__(self, url: str, timeout_s: float) -> None:
        self.client = CountingClient(url, timeout=timeout_s)
        self.outcomes: dict[str, str] = {}
        self._url = url

    async def limit_several(self, name: str) -> str:
        """Return OK if all calls were allowed, and otherwise the `retry` of an error."""
        outcomes = await asyncio.gather(*(self._limit(f"{name}-{number}") for number in range(CALLS)))
        return next((outcome for outcome in outcomes if outcome != OK), OK)

    async def _limit(self, key: str) -> str:
        try:
            assert await self.client.rate_limit(key, limit=LIMIT, per=PER_S)
        except SimpulError as error:
            self.outcomes[key] = error.retry
        else:
            self.outcomes[key] = OK
        return self.outcomes[key]

    async def counted(self) -> list[str]:
        """The key of each call, as often as it was counted."""
        async with AsyncSimpul(self._url) as sp:
            reads = (sp.rate_limit(key, limit=LIMIT, per=PER_S, cost=0) for key in self.outcomes)
            verdicts = dict(zip(self.outcomes, await asyncio.gather(*reads), strict=True))
        return [key for key, verdict in verdicts.items() for _ in range(LIMIT - verdict.remaining)]

"""Clients that put, get and invalidate one value or several, for tests/chaos/checkers/cache.py.

A request about several keys is recorded as one event for each key.
"""

from dataclasses import replace
from itertools import count
from typing import Any

from tests.chaos.history import Event
from tests.chaos.run_context import RunContext, random_node

PREFIX = "key-"
KEYS = tuple(f"{PREFIX}{number}" for number in range(3))


class _CacheSession:
    def __init__(self, context: RunContext, name: str) -> None:
        self.client, self.rng = context.client(name)
        self._values = (f"{name}-{number}" for number in count(1))

    async def put(self) -> None:
        await self._ask("put", {"value": next(self._values)}, "version")

    async def get(self) -> None:
        await self._ask("get", self._consistency(), "version", "value")

    async def invalidate(self) -> None:
        await self._ask("invalidate", {})

    async def put_many(self) -> None:
        items = [{"key": key, "value": next(self._values)} for key in self.rng.sample(KEYS, 2)]
        event = await self._exchange("mput", "put", {"items": items}, "results")
        results = event.values.pop("results", [{}] * len(items))
        for item, result in zip(items, results, strict=True):
            self._record(event, item["key"], {"value": item["value"], **result})

    async def get_many(self) -> None:
        event = await self._exchange("mget", "get", {"keys": KEYS, **self._consistency()}, "entries")
        for key, entry in zip(KEYS, event.values.pop("entries", ()), strict=False):
            self._record(event, key, entry)

    async def invalidate_prefix(self) -> None:
        event = await self._exchange("invalidate", "invalidate", {"prefix": PREFIX})
        for key in KEYS:
            self._record(event, key, {})

    def _consistency(self) -> dict[str, str]:
        return {"consistency": "strong"} if self.rng.random() < 1 / 8 else {}

    async def _ask(self, operation: str, body: dict[str, Any], *kept: str) -> None:
        key = self.rng.choice(KEYS)
        self._record(await self._exchange(operation, operation, {"key": key, **body}, *kept), key, {})

    async def _exchange(self, path: str, operation: str, body: dict[str, Any], *kept: str) -> Event:
        keep = {name: name for name in kept}
        return await self.client.exchange(random_node(self.rng), f"/cache/{path}", "", body, keep, operation=operation)

    def _record(self, event: Event, key: str, about_key: dict[str, Any]) -> None:
        known = {name: about_key[name] for name in ("version", "value") if about_key.get(name) is not None}
        self.client.recorder.add(replace(event, target=key, values=event.values | known))


_WEIGHTS = {
    _CacheSession.put: 16,
    _CacheSession.put_many: 4,
    _CacheSession.invalidate: 3,
    _CacheSession.invalidate_prefix: 1,
    _CacheSession.get: 66,
    _CacheSession.get_many: 10,
}


async def _cache_client(context: RunContext, name: str) -> None:
    session = _CacheSession(context, name)
    while context.running:
        (request,) = session.rng.choices([*_WEIGHTS], [*_WEIGHTS.values()])
        await request(session)
        await context.pause(session.rng, 0.005, 0.02)
    session.client.close()


CACHE_CLIENTS = _cache_client, _cache_client

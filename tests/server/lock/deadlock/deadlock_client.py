"""A client that acquires and releases locks sequentially and records the times."""

import asyncio
import math
import random
from dataclasses import dataclass
from typing import Any

from tests.chaos.http_client import Connection, Reply

Address = tuple[str, int]
"""Of a node: its host and port."""

PATIENCE_S = 20
"""No honest wait of a schedule lasts nearly as long."""
_CALL_S = PATIENCE_S + 5


@dataclass
class Asked:
    """An acquire of one lock or of several: outstanding from `sent_at` to `answered_at`, by the event loop's clock."""

    resources: tuple[str, ...]
    mode: str
    sent_at: float
    answered_at: float = math.inf
    reply: Any = None


@dataclass
class Held:
    """A grant: in force from some moment after it was asked for, and not after `until`."""

    resource: str
    mode: str
    token: int
    asked_at: float
    until: float
    is_released: bool = False


class Party:
    """Its requests go to any node, and never two at a time."""

    def __init__(self, owner: str, nodes: list[Address], draw: random.Random) -> None:
        self.owner = owner
        self.asked: list[Asked] = []
        self.held: list[Held] = []
        self._connections = [Connection(port, host) for host, port in nodes]
        self._draw = draw

    async def acquire(
        self, *resources: str, mode: str = "exclusive", ttl_ms: int = 60_000, permits: int = 1, limit: int = 0
    ) -> Asked:
        """One lock, or several at once, or permits of one with a limit. Granted or not: see `reply`."""
        asked = Asked(resources, mode, _now_s())
        self.asked.append(asked)
        what = {"resource": resources[0]} if len(resources) == 1 else {"resources": list(resources)}
        how = {"limit": limit, "permits": permits} if limit else {"mode": mode}
        body = {**what, **how, "owner": self.owner, "ttl_ms": ttl_ms, "timeout": PATIENCE_S}
        asked.reply = (await self._post("/lock/acquire", body)).body
        asked.answered_at = _now_s()
        if asked.reply["granted"]:
            until = asked.answered_at + ttl_ms / 1000
            tokens = asked.reply.get("tokens") or {resources[0]: asked.reply["token"]}
            self.held += [Held(name, mode, token, asked.sent_at, until) for name, token in tokens.items()]
        return asked

    async def release(self, held: Held) -> None:
        held.until, held.is_released = min(held.until, _now_s()), True
        await self._post("/lock/release", {"resource": held.resource, "owner": self.owner, "token": held.token})

    async def release_all(self) -> None:
        for held in self.holds():
            await self.release(held)

    def holds(self) -> list[Held]:
        """The holds not yet released, even expired ones: a client that forgot those could wait for itself."""
        return [held for held in self.held if not held.is_released]

    async def wait_to_stand_in_line(self, resource: str) -> None:
        """Poll until a concurrent request of this party is in the wait queue."""
        while True:
            shown = await self._connections[0].get(f"/lock/{resource}", _CALL_S)
            if any(waiter["owner"] == self.owner for waiter in shown.body["waiters"]):
                return
            await asyncio.sleep(0.002)

    async def _post(self, path: str, body: dict[str, Any]) -> Reply:
        # The first connection is reserved for polling the wait queues.
        return await self._draw.choice(self._connections[1:]).post(path, body, _CALL_S)

    def close(self) -> None:
        for connection in self._connections:
            connection.close()


def parties(names: list[str], nodes: list[Address], draw: random.Random) -> dict[str, Party]:
    return {name: Party(name, [draw.choice(nodes), *nodes], draw) for name in names}


def _now_s() -> float:
    return asyncio.get_running_loop().time()

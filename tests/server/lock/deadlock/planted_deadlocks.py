"""A deliberate cycle: it must be detected, only its last wait aborted, and all others then get their locks."""

import asyncio
import random
from typing import Any

from tests.server.lock.deadlock.deadlock_client import Address, Asked, Party, parties
from tests.server.lock.deadlock.judge import Found, judge

LENGTHS = range(2, 9)
_PERMITS = 3


class Cycle:
    """Party i waits for lock i, which party i + 1 has, in one of four ways: it holds it alone; it shares it with
    somebody innocent, and a writer waits; it reads, a bystander waits to write, and a reader waits behind that; or it
    has two of three permits, somebody innocent the third, and two are waited for."""

    def __init__(self, seed: int, nodes: list[Address]) -> None:
        self.draw = random.Random(seed)
        self.length = LENGTHS[seed % len(LENGTHS)]
        self.ways = [self.draw.choice(("alone", "crowd", "behind", "permits")) for _ in range(self.length)]
        self.locks = [f"p{seed}-l{number}" for number in range(self.length)]
        names = [f"p{seed}-{kind}{number}" for number in range(self.length) for kind in ("o", "innocent", "bystander")]
        self.all = parties(names, nodes, self.draw)
        self.members = [self.all[f"p{seed}-o{number}"] for number in range(self.length)]
        self.innocent = [self.all[f"p{seed}-innocent{number}"] for number in range(self.length)]
        self.bystanders = [self.all[f"p{seed}-bystander{number}"] for number in range(self.length)]
        self.waits: dict[Party, asyncio.Task[Asked]] = {}

    async def plant(self) -> Asked:
        """Build the cycle, and return the request that closed it."""
        for number, (lock, way) in enumerate(zip(self.locks, self.ways, strict=True)):
            holder = self.members[(number + 1) % self.length]
            if way == "permits":
                await holder.acquire(lock, permits=2, limit=_PERMITS)
                await self.innocent[number].acquire(lock, permits=1, limit=_PERMITS)
            else:
                await holder.acquire(lock, mode="exclusive" if way == "alone" else "shared")
            if way == "crowd":
                await self.innocent[number].acquire(lock, mode="shared")
            elif way == "behind":
                await self._wait(self.bystanders[number], lock, {"mode": "exclusive"})
        order = self.draw.sample(range(self.length), self.length)
        for number in order[:-1]:
            await self._wait(self.members[number], self.locks[number], self._how(number))
        last = order[-1]
        return await self.members[last].acquire(self.locks[last], **self._how(last))

    def _how(self, number: int) -> dict[str, Any]:
        if self.ways[number] == "permits":
            return {"permits": 2, "limit": _PERMITS}
        modes = {"alone": self.draw.choice(("exclusive", "shared")), "crowd": "exclusive", "behind": "shared"}
        return {"mode": modes[self.ways[number]]}

    async def _wait(self, party: Party, lock: str, how: dict[str, Any]) -> None:
        self.waits[party] = asyncio.create_task(self._acquire_and_release(party, lock, how))
        await party.wait_to_stand_in_line(lock)

    @staticmethod
    async def _acquire_and_release(party: Party, lock: str, how: dict[str, Any]) -> Asked:
        asked = await party.acquire(lock, **how)
        await party.release_all()
        return asked

    async def dissolve(self, victim: Party) -> list[Asked]:
        """Release the holds of the victim and the innocent parties, and return the results of all other waits."""
        for party in (victim, *self.innocent):
            await party.release_all()
        return [await wait for wait in self.waits.values()]

    def close(self) -> None:
        for wait in self.waits.values():
            wait.cancel()
        for party in self.all.values():
            party.close()


async def run(seed: int, nodes: list[Address]) -> Found:
    cycle = Cycle(seed, nodes)
    try:
        asked = await cycle.plant()
        assert asked.reply.get("code") == "lock_deadlock", f"the last one was answered {asked}"
        found = judge(asked, cycle.all)
        victim = cycle.all[asked.reply["cycle"][0]["owner"]]
        assert asked in victim.asked, "the refused request is the victim's"
        reported = {link["owner"] for link in asked.reply["cycle"]}
        assert {party.owner for party in cycle.members} <= reported, f"not the whole cycle: {asked}"
        assert found.length == cycle.length + cycle.ways.count("behind")
        others = await cycle.dissolve(victim)
        assert all(other.reply["granted"] for other in others), f"more than one was ended: {others}"
    finally:
        cycle.close()
    return found

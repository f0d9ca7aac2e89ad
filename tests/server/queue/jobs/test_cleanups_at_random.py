"""Random endings, redrives and imports of jobs with cleanups, which share ordering keys."""

from itertools import count
from random import Random
from typing import Any

import pytest

from tests.harness.in_process.direct_jobs import HOUR_MS, assert_nothing_is_left, export, send_dead, sleep
from tests.harness.in_process.direct_node import DirectNode


class Workload:
    """Checks each delivery against a model: the cleanups that each job holds, and those that it has released."""

    def __init__(self, node: DirectNode, rng: Random, key_hold: str) -> None:
        self.node, self.rng, self.numbers = node, rng, count()
        self.key_hold = key_hold
        self.slots = rng.choice([1, 2])
        self.running: dict[str, Any] = {}
        self.held: dict[str, list[str]] = {}
        self.released: dict[str, list[str]] = {}

    async def ask(self, operation: str, **body: Any) -> Any:
        return await self.node.ask(f"/queue/{operation}", **{"topic": "t", **body})

    async def configure(self) -> None:
        await self.ask(
            "settings", key_concurrency=self.slots, key_hold=self.key_hold, max_deliveries=1000, visibility_ms=HOUR_MS
        )

    async def publish(self) -> None:
        key, priority = self.rng.choice([None, "a", "ä"]), self.rng.choice([0, 5])
        await self.ask("publish", id=f"j{next(self.numbers)}", data=0, key=key, priority=priority)

    async def consume(self) -> None:
        for delivery in (await self.ask("consume", max=3))["messages"]:
            message = delivery["message"]
            if job := message.get("headers", {}).get("cleanup-of"):
                assert self.released[job][-1] == delivery["id"]
            else:
                assert not self.released.get(delivery["id"])
            if key := message.get("key"):
                assert sum(other["message"].get("key") == key for other in self.running.values()) < self.slots
            self.running[delivery["id"]] = delivery

    async def finish(self, ending: str = "") -> None:
        if not self.running:
            return
        delivery = self.running.pop(message_id := self.rng.choice(list(self.running)))
        receipt, ending = delivery["receipt"], ending or self.rng.choice(["ack", "nack", "bury", "cancel"])
        if job := delivery["message"].get("headers", {}).get("cleanup-of"):
            await self.ask("nack" if ending == "nack" else "ack", receipt=receipt)
            if ending != "nack":
                self.released[job].pop()
            return
        for _ in range(self.rng.randrange(3)):
            stored = await self.ask("on-failure", receipt=receipt, name=str(next(self.numbers)), message={"data": 1})
            self.held.setdefault(message_id, []).append(stored["id"])
        if ending == "cancel":
            await sleep(self.node, {"topic": "t", "receipt": receipt})
        await self.ask(ending, **{"id": message_id} if ending == "cancel" else {"receipt": receipt})
        if ending in ("bury", "cancel"):
            self.released[message_id] = self.held.pop(message_id, [])

    async def back_off(self) -> None:
        if self.running:
            delivery = self.running.pop(self.rng.choice(list(self.running)))
            await self.ask("nack", receipt=delivery["receipt"], delay_ms=HOUR_MS)

    async def wake(self) -> None:
        await self.ask("kick", max=1000)

    async def redrive(self) -> None:
        topic = self.rng.choice(["t", "grave"])
        if topic == "grave":
            await send_dead(self.node)
        await self.ask("redrive", topic=topic, restart=self.rng.random() < 0.5)

    async def reimport(self) -> None:
        messages = await export(self.node)
        await self.ask("delete", force=True)
        await self.configure()
        for first in range(0, len(messages), 100):
            await self.ask("import", messages=messages[first : first + 100])
        self.running.clear()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
@pytest.mark.first_cases(3)
async def test_each_cleanup_runs_once_and_in_order_exactly_if_its_job_has_failed(
    direct_node: DirectNode, seed: int
) -> None:
    work = Workload(direct_node, Random(seed), "while_running" if seed % 2 else "until_end")
    await work.configure()
    actions = (work.publish, work.consume, work.finish, work.redrive, work.reimport, work.back_off, work.wake)
    for action in work.rng.choices(actions, weights=(3, 5, 8, 2, 1, 3, 1), k=200):
        await action()
    await work.wake()
    await work.consume()
    while work.running:
        await work.finish("ack")
        await work.consume()
    assert not any(work.released.values())
    await work.ask("purge", state="dead")
    assert_nothing_is_left(direct_node)

"""The state that all clients of one run share."""

import asyncio
import random
from contextlib import suppress
from dataclasses import dataclass, field

from tests.chaos.recorder import Address, Client, Recorder
from tests.chaos.registers import Register

EXCLUSIVE = ("r0", "r1", "r2", "r3", "r4")


@dataclass
class RunContext:
    recorder: Recorder
    nodes: list[Address]
    seed: int
    lossless: bool
    """Whether Redis keeps every acknowledged write through all faults of this run."""
    job_ms: int = 1000
    """The lease of long-running jobs. If it exceeds the announced lease, a quarantine may outlast the run."""
    watchdog_ms: int = 1000
    """The lease of clients that renew forever."""
    answers_lost: float = 0.06
    """The share of lock replies that clients discard as lost."""
    pause_factor: float = 1.0
    """The factor by which `pause` is longer than asked."""
    over: asyncio.Event = field(default_factory=asyncio.Event)
    """Set when the clients must stop."""
    published: asyncio.Event = field(default_factory=asyncio.Event)
    """Set at each publish to a topic with waiting consumers, so that a consumer can disconnect at that moment."""
    registers: dict[str, Register] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.registers = {name: Register(name, self.recorder) for name in EXCLUSIVE}

    @property
    def running(self) -> bool:
        return not self.over.is_set()

    async def rest(self, most_s: float) -> None:
        """Sleep, but not beyond the end of the run."""
        with suppress(TimeoutError):
            async with asyncio.timeout(most_s):
                await self.over.wait()

    async def pause(self, rng: random.Random, least_s: float, most_s: float) -> None:
        await asyncio.sleep(self.pause_factor * rng.uniform(least_s, most_s))

    def client(self, name: str) -> tuple[Client, random.Random]:
        return Client(name, self.recorder, self.nodes), random.Random(f"{self.seed}-{name}")


def random_node(rng: random.Random) -> int:
    return rng.randrange(3)

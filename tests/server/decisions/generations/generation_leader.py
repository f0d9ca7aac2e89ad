"""A leader's control of generations, on a real Redis and a log without Raft."""

from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

from simpul_server.cluster.data_losses import recent_losses
from simpul_server.decisions.generations.assembly import create_generation_control
from simpul_server.decisions.generations.clock_control import ClockControl
from simpul_server.decisions.generations.control import Disputed, Foreign
from simpul_server.decisions.generations.execute import Proposer
from simpul_server.decisions.node.fence_scripts import INSTALL, Refused
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.commands import StageScripts
from simpul_server.decisions.status.inspection import read_partitions
from simpul_server.errors import SimpulError
from simpul_server.keys import PARTITIONS
from simpul_server.store.fence_format import closed_fence
from simpul_server.store.lua_build.bundle import pack
from simpul_server.store.scripts.trusted_time import TrustedTime
from tests.harness.in_process.fenced_redis import SET, FencedRedis, Log
from tests.harness.in_process.small_script_set import small_set

NEXT = small_set(2)
ALL = [*range(PARTITIONS)]
FIRST, SECOND = ALL[::2], ALL[1::2]
"""The partitions of each of two primaries."""
READ_ONLY = "READONLY You can't write against a read only replica."


class Leader:
    def __init__(self, redis: FencedRedis) -> None:
        self.redis, self.log = redis, Log().found()
        self.log.decide(StageScripts(NEXT.version, pack(NEXT)))
        self.adopted: list[int] = []
        """The lease lengths that this node has adopted from former clusters."""
        self.tokens = HighestTokens()
        self.hold_ms = 0
        self.begin_term()

    def begin_term(self) -> None:
        """Begin a term as another node would, with a fresh GenerationControl."""
        machine, redis = self.log.machine, self.redis
        no_replicas = SimpleNamespace(for_new_generation=AsyncMock(return_value=()))
        self.control = create_generation_control(
            machine,
            redis,
            redis.keys,
            redis.scripts,
            proposer=Proposer(machine, self.log, earlier_leases=self, in_sync=no_replicas),
            tokens=self.tokens,
            clocks=ClockControl(machine, redis, TrustedTime(), is_on=False),
            node_statuses=self,
            known_holds=self,
        )
        self.checks, self.restoration = self.control._checks, self.control._restoration
        self.control.take_over(lambda: True)

    def track_generation(self, _):
        return

    def old_leases_left_ms(self, _, without):
        return 0 if without else self.hold_ms

    async def adopt_leases(self, lease_ms: int) -> None:
        self.adopted.append(lease_ms)

    async def settle(self, hold_ms: int = 0, *objections: str) -> str:
        """Run one pass. Return the error that prevented it, or "done" on success."""
        self.hold_ms = hold_ms
        try:
            await self.control.fence(lambda *_: objections)
            self.checks.raise_first()
        except Refused as refused:
            return refused.error.code
        except SimpulError as error:
            return error.code
        except (Disputed, Foreign) as error:
            return type(error).__name__
        return "done"

    @property
    def generation(self) -> int:
        return self.log.machine.state.generation

    @property
    def why(self) -> str:
        return self.log.machine.state.generations[-1].why

    @property
    def is_certain(self) -> bool:
        return self.log.machine.state.generations[-1].is_loss_certain

    @property
    def reports(self) -> list[str]:
        """The losses that the status shows, oldest first."""
        return ["lost" if loss.is_certain else "maybe" for loss in reversed(recent_losses(self.log.machine.state))]

    async def lose_term_after(self, installs: int) -> None:
        """Commit a generation, and install its fence in only so many partitions."""
        (link,), allowed = self.redis.links, iter([""] * installs)
        link.on_call[INSTALL] = lambda: next(allowed, READ_ONLY)
        self.control.check_all_again()
        assert await self.settle() == "store_read_only"
        link.on_call.clear()
        self.begin_term()

    def fenced(self) -> list[int]:
        """The partitions with a fence of the present generation, open or closed."""
        fences = f"{self.generation}.{SET.version}", closed_fence(self.generation)
        return [number for number, found in enumerate(self.redis.values("fence")) if found in fences]

    async def held_back(self) -> list[int]:
        """The partitions in which locks are held back for 500 s."""
        found: dict[int, Any] = {}
        primaries: Any = self.redis
        for link in filter(lambda one: one.is_up, self.redis.links):
            found |= await read_partitions(primaries, link)  # type: ignore[arg-type]
        return sorted(number for number, one in found.items() if 400_000 < one.quarantine_left_ms <= 500_000)

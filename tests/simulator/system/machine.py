"""A simulated machine: its clocks, its disk, its network address, and the process that runs on it."""

import asyncio
from collections.abc import Coroutine
from typing import Any, Literal

from tests.simulator.system.clocks import Clocks
from tests.simulator.system.disk import Disk
from tests.simulator.system.loop import Loop
from tests.simulator.system.network import Network
from tests.simulator.system.world import World

Role = Literal["node", "redis", "client"]
BOOT_S = 20.0
"""A machine's time since boot when its first process starts."""


class Machine:
    def __init__(self, world: World, network: Network, name: str, host: str, role: Role = "node") -> None:
        self.world = world
        self.network = network
        self.name = name
        self.role = role
        self.host = host
        self.rng = world.rng(name)
        self.clocks = Clocks(world, up_s=self.rng.uniform(1_000, 1_000_000))
        self.disk = Disk(world, network.injection_points, name)
        self.turn_us = self.rng.randrange(5, 60)
        """How long a turn of its event loop takes."""
        self.is_on = True
        self.boots = 1
        self.loop = Loop(self)
        self.defects: list[str] = []
        """The uncaught errors of all processes that ran on this machine."""
        self._dead: list[Loop] = []
        self._suspended_at_s: float | None = None
        network.machines[host] = self

    def start(self, work: Coroutine[Any, Any, Any], name: str = "") -> asyncio.Task[Any]:
        """Start a task in the machine's current process."""
        return self.loop.create_task(work, name=name)

    def end_process(self, *, power_loss: bool = False) -> None:
        """Kill the current process. With `power_loss`, its peers are not notified that their connections closed."""
        self._suspended_at_s = None
        self.loop.kill()
        self.network.process_ended(self.loop, power_loss=power_loss)
        self.disk.crash()
        self.is_on = not power_loss
        self._dead.append(self.loop)

    def reboot(self) -> None:
        """Give the machine a new boot id and a new time since boot. Its process must have ended."""
        assert self.loop.is_dead
        self.world.note("fault", self.name, "reboots")
        self.boots += 1
        self.clocks.reboot(up_s=BOOT_S)

    def begin_process(self) -> None:
        self.is_on = True
        self.loop = Loop(self)

    def clean_up(self) -> None:
        """Kill the current process and close the tasks of all dead processes."""
        self.end_process()
        for loop in self._dead:
            loop.clean_up()

    @property
    def has_ended_processes(self) -> bool:
        return bool(self._dead)

    def pause(self) -> None:
        """Pause the process, as SIGSTOP does. The kernel still accepts connections and data."""
        self.loop.is_paused = True

    def suspend(self) -> None:
        """Pause the whole machine. The clock of its event loop stops too."""
        self.pause()
        if self._suspended_at_s is None:
            self._suspended_at_s = self.clocks.steady_s

    def resume(self) -> None:
        if self._suspended_at_s is not None:
            self.clocks.asleep_s += self.clocks.steady_s - self._suspended_at_s
            self._suspended_at_s = None
        self.loop.is_paused = False
        self.loop.reschedule()

    def stopped_by_defect(self) -> None:
        """Record that a background task which the node needs has failed."""
        self.defects.append("a background task ended by a defect")

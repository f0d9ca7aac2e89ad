"""The world of one run: three nodes, their Redis, and a machine for clients."""

import asyncio
import gc
import logging
import shutil
import traceback
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from typing import Any

from tests.simulator import fake_system
from tests.simulator.machine import Machine
from tests.simulator.network import Network
from tests.simulator.node import Node, url_of
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.redis_server import PORT as REDIS_PORT
from tests.simulator.redis_server import RedisServer
from tests.simulator.world import S, Stuck, World
from tests.support import ROOT

NODES = 3


class Cluster:
    def __init__(self, seed: int | str, valkey: DeterministicValkey, **env: str) -> None:
        self.world = World(seed)
        self.network = Network(self.world)
        self.folder = valkey.folder / "nodes"
        """For the few files that a node writes beside its log."""
        self.empty_folder()
        self.redis = RedisServer(self.world, self.network, valkey)
        self.redis_address = self.redis.machine.host, REDIS_PORT
        """What nodes connect to, whichever server is there."""
        machines = [
            Machine(self.world, self.network, f"n{number}", f"10.0.0.{number}") for number in range(1, 1 + NODES)
        ]
        members = [url_of(machine) for machine in machines]
        self.nodes = [Node(machine, members, self.redis.url, self.folder, **env) for machine in machines]
        self.victim = ""
        """The node that a fault is aimed at."""
        self.operator = asyncio.Lock()
        """Held by who changes the members."""
        self.clients = Machine(self.world, self.network, "clients", "10.0.2.1", "client")

    def empty_folder(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)
        for number in range(1, 1 + NODES):
            (self.folder / f"n{number}").mkdir(parents=True)

    def start(self) -> None:
        for node in self.nodes:
            node.start()

    @property
    def leader(self) -> Node | None:
        """Of those that take themselves for it, the one in the highest term."""
        leaders = [node for node in self.nodes if node.leads]
        return max(leaders, key=lambda node: node.context.member.runner.soft_state.term, default=None)

    def clean_up(self) -> None:
        """End all of its processes, for one of ours that goes on. The coroutines of theirs are closed as if they had
        been cancelled, and what they say then is nobody's concern."""
        logging.disable()
        for machine in self.network.machines.values():
            machine.clean_up()
        logging.disable(logging.NOTSET)

    def run_until(self, condition: Callable[[], Any], what: str, most_s: float = 30.0) -> None:
        """Raises Stuck."""
        if not self.world.run_until(self.world.now_us + int(most_s * S), condition):
            raise Stuck(f"waited {most_s:g} s in vain for {what}")

    def run(self, work: Coroutine[Any, Any, Any], most_s: float = 60.0) -> Any:
        """What a client's work returns."""
        task = self.clients.start(work)
        try:
            self.run_until(task.done, "the clients", most_s)
        except Stuck as stuck:
            raise Stuck(f"{stuck}, who wait at {'; '.join(self.clients.loop.waiting_at())}") from None
        return task.result()


class _TraceHandler(logging.Handler):
    """What nodes log goes into the trace."""

    def __init__(self, world: World) -> None:
        super().__init__(logging.INFO)
        self._world = world

    def emit(self, record: logging.LogRecord) -> None:
        what = f"{record.levelname.lower()} {record.getMessage()}"
        if record.exc_info:
            what += "\n" + "".join(traceback.format_exception(record.exc_info[1]))
        # The same in each clone.
        self._world.note("log", fake_system.current_machine(), what.replace(f"{ROOT}/", ""))


@contextmanager
def simulated_cluster(seed: int | str, valkey: DeterministicValkey, **env: str) -> Iterator[Cluster]:
    """`valkey` runs already. The cluster leaves dead nodes: only for a process that ends by `forks.in_fork`,
    or that tidies up."""
    valkey.reset()
    fake_system.warm_caches()
    with fake_system.simulated():
        cluster = Cluster(seed, valkey, **env)
        handler, log, servers_log = (
            _TraceHandler(cluster.world),
            logging.getLogger("simpul"),
            logging.getLogger("uvicorn"),
        )
        log.addHandler(handler)
        log.setLevel(logging.INFO)
        servers_log.addHandler(handler)
        # When Python looks for garbage depends on what the process did before.
        gc.disable()
        try:
            yield cluster
        finally:
            gc.enable()
            log.removeHandler(handler)
            servers_log.removeHandler(handler)

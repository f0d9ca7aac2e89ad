"""The simulated cluster: three nodes, their Redis, and a machine for clients."""

import asyncio
import gc
import logging
import shutil
import traceback
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from typing import Any

from tests.harness.support import ROOT
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.system import fake_system
from tests.simulator.system.machine import Machine
from tests.simulator.system.network import Acceptor, Network
from tests.simulator.system.node import Node, url_of
from tests.simulator.system.redis_server import PORT as REDIS_PORT
from tests.simulator.system.redis_server import RedisServer
from tests.simulator.system.world import S, Stuck, World

NODES = 3


class Cluster:
    def __init__(self, seed: int | str, valkey: DeterministicValkey, **env: str) -> None:
        self.world = World(seed)
        self.network = Network(self.world)
        self.folder = valkey.folder / "nodes"
        """A real folder for the few files that a node writes besides its Raft log."""
        self.empty_folder()
        self.redis = RedisServer(self.world, self.network, valkey)
        self.redis_address = self.redis.machine.host, REDIS_PORT
        """The address that nodes connect to. It stays the same after a failover."""
        self.redis_listener: Acceptor = self.redis
        """What accepts connections at that address, whenever Redis is not down."""
        machines = [
            Machine(self.world, self.network, f"n{number}", f"10.0.0.{number}") for number in range(1, 1 + NODES)
        ]
        members = [url_of(machine) for machine in machines]
        self.nodes = [Node(machine, members, self.redis.url, self.folder, **env) for machine in machines]
        self.operator = asyncio.Lock()
        """The lock that serializes membership changes."""
        self.clients = Machine(self.world, self.network, "clients", "10.0.2.1", "client")

    def route_redis(self, listener: Acceptor) -> None:
        """Send new connections to Redis to `listener`."""
        self.redis_listener = self.network.listeners[self.redis_address] = listener

    def empty_folder(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)
        for number in range(1, 1 + NODES):
            (self.folder / f"n{number}").mkdir(parents=True)

    def start(self) -> None:
        for node in self.nodes:
            node.start()

    @property
    def leader(self) -> Node | None:
        """The node with the highest term among those that believe they lead."""
        leaders = [node for node in self.nodes if node.leads]
        return max(leaders, key=lambda node: node.context.member.runner.soft_state.term, default=None)

    def clean_up(self) -> None:
        """Kill all simulated processes and close their coroutines, so that the real process can continue.

        Logging is off meanwhile, because the closed coroutines report errors that do not matter.
        """
        logging.disable()
        for machine in self.network.machines.values():
            machine.clean_up()
        logging.disable(logging.NOTSET)

    def run_until(self, condition: Callable[[], Any], what: str, most_s: float = 30.0) -> None:
        """Advance time until `condition` holds. Raises Stuck after `most_s`."""
        if not self.world.run_until(self.world.now_us + int(most_s * S), condition):
            raise Stuck(f"waited {most_s:g} s in vain for {what}")

    def run(self, work: Coroutine[Any, Any, Any], most_s: float = 60.0) -> Any:
        """Run a coroutine on the clients' machine and return its result. Raises Stuck after `most_s`."""
        task = self.clients.start(work)
        try:
            self.run_until(task.done, "the clients", most_s)
        except Stuck as stuck:
            raise Stuck(f"{stuck}, who wait at {'; '.join(self.clients.loop.waiting_at())}") from None
        return task.result()


class _TraceHandler(logging.Handler):
    """A logging handler that writes the nodes' log lines into the trace."""

    def __init__(self, world: World) -> None:
        super().__init__(logging.INFO)
        self._world = world

    def emit(self, record: logging.LogRecord) -> None:
        what = f"{record.levelname.lower()} {record.getMessage()}"
        if record.exc_info:
            what += "\n" + "".join(traceback.format_exception(record.exc_info[1]))
        # The checkout's path is removed, so that the digest is the same in every clone.
        self._world.note("log", fake_system.current_machine(), what.replace(f"{ROOT}/", ""))


@contextmanager
def simulated_cluster(seed: int | str, valkey: DeterministicValkey, **env: str) -> Iterator[Cluster]:
    """Create a cluster on a Valkey that is already running.

    The nodes' tasks are left behind on exit. Use this inside `forks.in_fork`, or call `Cluster.clean_up`.
    """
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
        previous_level = log.level
        log.setLevel(logging.INFO)
        servers_log.addHandler(handler)
        # The garbage collector is off, because its timing depends on what the process did before.
        gc.disable()
        try:
            yield cluster
        finally:
            gc.enable()
            log.setLevel(previous_level)
            log.removeHandler(handler)
            servers_log.removeHandler(handler)

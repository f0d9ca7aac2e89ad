"""A node of Simpul on a simulated machine: started by the functions that start it in production."""

import shutil
import signal
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, cast

from service import config
from service.assembly import NodeContext, assemble
from service.node import Server
from tests.simulator import fake_system
from tests.simulator.disk import opener
from tests.simulator.loop import Loop
from tests.simulator.machine import Machine
from tests.simulator.transport import Socket
from tests.simulator.world import S

PORT = 8010
"""Owners of partitions are chosen by a hash of their URLs. With this port, each of the three nodes owns a partition."""
SECRET = "the secret of simulated nodes"
RESTART_DELAY_US = 1 * S


def url_of(machine: Machine) -> str:
    return f"http://{machine.host}:{PORT}"


class _OrderedSet(dict[Any, None]):
    """For what uvicorn goes through at its end: the order of a set depends on addresses in memory."""

    def add(self, one: Any) -> None:
        self[one] = None

    def discard(self, one: Any) -> None:
        self.pop(one, None)


class Node:
    """`machine.loop` runs it; a crash and a new start give it a new life with the same disk."""

    def __init__(self, machine: Machine, members: Sequence[str], redis_url: str, folder: Path, **env: str) -> None:
        """`members` are the URLs of all nodes."""
        self.machine = machine
        self.name = machine.name
        self.url = url_of(machine)
        self.context: NodeContext
        self.on_restart: Callable[[], object] = bool
        """Called when a new process begins, which knows only what is on the disk."""
        self._server: Server | None = None
        """None while its process does not listen to signals yet."""
        self._folder = folder / machine.name
        self._settings = {
            "NODE_ID": machine.name,
            "HTTP_PORT": str(PORT),
            "SELF_URL": self.url,
            "PEERS": ",".join(members),
            "REDIS_URL": redis_url,
            "SIMPUL_HOST": machine.host,
            "SIMPUL_ACCESS": "open",
            "SIMPUL_CLUSTER_SECRET": SECRET.replace(" ", "-"),
            "SIMPUL_DATA": str(self._folder),
            "METRICS_PORT": "0",
            **env,
        }
        self._config = config.load(self._settings)

    def start(self) -> None:
        machine = self.machine
        self._server = None
        fake_system.switch_to(machine)
        self.context = assemble(self._config, opener(machine.disk, machine.loop))
        self.context.member.end_process = self._crash_and_restart
        machine.start(self._serve(Socket(0, self._config.peer_socket)), "node")

    async def _serve(self, for_peers: Any) -> None:
        self._server = server = Server(self.context, for_peers)
        server.server_state.connections = cast("Any", _OrderedSet())
        server.server_state.tasks = cast("Any", _OrderedSet())
        # As `run`, without signals and without an event loop of its own.
        await server._serve(cast("Any", [Socket(0, (self.machine.host, self._config.http_port))]))
        self.machine.world.after(0, self._ended, self.machine.loop)

    def _ended(self, loop: Loop) -> None:
        if not loop.is_dead:
            self.machine.world.note("fault", self.name, "has stopped")
            self.machine.end_process()

    def _crash_and_restart(self) -> None:
        """For it can no longer take part. Whoever runs nodes starts them again."""
        self.crash()
        self.machine.world.after(RESTART_DELAY_US, self.restart)

    def stop(self) -> None:
        """As SIGTERM."""
        if self._server is None:
            self.crash()
            return
        fake_system.switch_to(self.machine)
        self._server.handle_exit(signal.SIGTERM, None)

    def crash(self, *, power_loss: bool = False) -> None:
        """As SIGKILL; `power_loss` as a power cut."""
        self.machine.world.note("fault", self.name, "crashes" + " without a word" * power_loss)
        self.machine.end_process(power_loss=power_loss)

    def move_to_new_host(self, join: str) -> None:
        """At the same address and with nothing on its disk. There it joins the cluster of the node at `join`."""
        self.machine.world.note("fault", self.name, "has an empty disk")
        self.machine.disk.wipe()
        shutil.rmtree(self._folder, ignore_errors=True)
        self._folder.mkdir(parents=True)
        self._settings |= {"PEERS": "", "SIMPUL_JOIN": join}
        self._config = config.load(self._settings)

    def move_to(self, port: int) -> None:
        """With its disk, from its next start on."""
        self.machine.world.note("fault", self.name, f"moves to port {port}")
        before, self.url = self.url, f"http://{self.machine.host}:{port}"
        peers = self._settings["PEERS"].replace(before, self.url)
        self._settings |= {"HTTP_PORT": str(port), "SELF_URL": self.url, "PEERS": peers}
        self._config = config.load(self._settings)

    def restart(self) -> None:
        """Unless it runs already."""
        if self.is_running:
            return
        self.machine.world.note("fault", self.name, "starts again")
        self.machine.begin_process()
        self.on_restart()
        self.start()

    @property
    def is_running(self) -> bool:
        return not self.machine.loop.is_dead

    @property
    def leads(self) -> bool:
        return self.is_running and self.context.member.runner.leads()

"""A Simpul node on a simulated machine. The production code assembles and starts it."""

import shutil
import signal
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, cast

from simpul_server.assembly import NodeContext, assemble
from simpul_server.node import Server
from simpul_server.settings import config
from simpul_server.settings.risks import ALL_RISKS
from simpul_server.store.lua_build import bundle
from tests.simulator.system import fake_system
from tests.simulator.system.disk import opener
from tests.simulator.system.loop import Loop
from tests.simulator.system.machine import Machine
from tests.simulator.system.transport import Socket
from tests.simulator.system.world import S

PORT = 8010
"""Owners of partitions are chosen by a hash of their URLs. With this port, each of the three nodes owns a partition."""
SECRET = "the secret of simulated nodes"
RESTART_DELAY_US = 1 * S


def url_of(machine: Machine) -> str:
    return f"http://{machine.host}:{PORT}"


STARTS_AGAIN = "starts again"
"""The text of a restart in the trace."""
RESTART = "restart"
"""The operation of an event that records a node's restart. The event's target is the node.

Its values describe the process that ended. `was_killed`: it stored nothing at its end. `had_announced`: the log had its
announcement of the longest lease."""


class _OrderedSet(dict[Any, None]):
    """A set with insertion order. Uvicorn iterates over sets at shutdown, and their order depends on addresses."""

    def add(self, one: Any) -> None:
        self[one] = None

    def discard(self, one: Any) -> None:
        self.pop(one, None)


class Node:
    """A node that runs on `machine.loop`. A restart gives it a new process with the same disk."""

    def __init__(self, machine: Machine, members: Sequence[str], redis_url: str, folder: Path, **env: str) -> None:
        """`members` are the URLs of all nodes."""
        self.machine = machine
        self.name = machine.name
        self.url = url_of(machine)
        self.context: NodeContext
        self.on_restart: Callable[..., object] | None = None
        """A callback for each restart. It gets the values that `RESTART` describes."""
        self._has_stopped = False
        """Whether the last process ended gracefully."""
        self._announced: set[str] = set()
        """The disks with which this node has announced its longest lease. A new process may not know that yet."""
        self.scripts = bundle.shipped()
        """The scripts of the installed release. A change takes effect at the next start."""
        self._server: Server | None = None
        """The HTTP server. It is None until the process can handle signals."""
        self._folder = folder / machine.name
        self._settings = {
            "NODE_ID": machine.name,
            "HTTP_PORT": str(PORT),
            "SELF_URL": self.url,
            "PEERS": ",".join(members),
            "REDIS_URL": redis_url,
            "SIMPUL_ACCEPT_RISKS": ALL_RISKS,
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
        fake_system.set_scripts_of_next_node(self.scripts)
        self.context = assemble(self._config, opener(machine.disk, machine.loop))
        self.context.member.end_process = self._crash_and_restart
        machine.start(self._serve(Socket(0, self._config.peer_socket)), "node")

    async def _serve(self, for_peers: Any) -> None:
        self._server = server = Server(self.context, for_peers)
        server.server_state.connections = cast("Any", _OrderedSet())
        server.server_state.tasks = cast("Any", _OrderedSet())
        # This is `Server.run` without signal handlers and without a new event loop.
        await server._serve(cast("Any", [Socket(0, (self.machine.host, self._config.http_port))]))
        self.machine.world.after(0, self._ended, self.machine.loop)

    def _ended(self, loop: Loop) -> None:
        if not loop.is_dead:
            self.machine.world.note("fault", self.name, "has stopped")
            self._has_stopped = True
            self.machine.end_process()

    def _crash_and_restart(self) -> None:
        """Handle a node that exits because it cannot continue. A supervisor would restart it."""
        self.crash()
        self.machine.world.after(RESTART_DELAY_US, self.restart)

    def stop(self) -> None:
        """Stop the node gracefully, as SIGTERM does."""
        if self._server is None:
            self.crash()
            return
        fake_system.switch_to(self.machine)
        self._server.handle_exit(signal.SIGTERM, None)

    def crash(self, *, power_loss: bool = False) -> None:
        """Kill the node, as SIGKILL does. With `power_loss`, its peers are not notified."""
        self.machine.world.note("fault", self.name, "crashes" + " without a word" * power_loss)
        self.machine.end_process(power_loss=power_loss)

    def move_to_new_host(self, join: str) -> None:
        """Wipe the node's disk. At its next start it joins the cluster through the node at `join`."""
        self.machine.world.note("fault", self.name, "has an empty disk")
        self.machine.disk.wipe()
        shutil.rmtree(self._folder, ignore_errors=True)
        self._folder.mkdir(parents=True)
        self.configure(PEERS="", SIMPUL_JOIN=join)

    def move_to(self, port: int) -> None:
        """Change the node's port from its next start on. It keeps its disk."""
        self.machine.world.note("fault", self.name, f"moves to port {port}")
        before, self.url = self.url, f"http://{self.machine.host}:{port}"
        peers = self._settings["PEERS"].replace(before, self.url)
        self.configure(HTTP_PORT=str(port), SELF_URL=self.url, PEERS=peers)

    def configure(self, **env: str) -> None:
        """Change environment variables from the next start on."""
        self._settings |= env
        self._config = config.load(self._settings)

    def restart(self) -> None:
        """Start a new process, unless the node is running."""
        if self.is_running:
            return
        self.machine.world.note("fault", self.name, STARTS_AGAIN)
        self.machine.begin_process()
        if self.on_restart is not None:
            member = self.context.member
            if member.id in member.machine.state.covers:
                self._announced.add(member.identity.disk)
            self.on_restart(was_killed=not self._has_stopped, had_announced=member.identity.disk in self._announced)
        self._has_stopped = False
        self.start()

    @property
    def is_running(self) -> bool:
        return not self.machine.loop.is_dead

    @property
    def leads(self) -> bool:
        return self.is_running and self.context.member.runner.leads()

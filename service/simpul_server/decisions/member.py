"""This node as a member of the cluster: storage, core, main loop and transport of Raft, together with the replicated
state.
"""

import asyncio
import logging
import os
from collections.abc import Callable
from pathlib import Path
from typing import Protocol
from urllib.parse import urlsplit

from simpul_server.decisions import decide
from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.replicated.commands import FoundCluster, RegisterNode
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Node
from simpul_server.error_registry import RaftDiskReplaced
from simpul_server.errors import SimpulError
from simpul_server.raft import runner
from simpul_server.raft.config import Config as RaftConfig
from simpul_server.raft.core import Raft
from simpul_server.raft.disk.disk_identity import Admission
from simpul_server.raft.disk.storage import Identity, Loaded, StorageRefused
from simpul_server.raft.disk.writer import Writer
from simpul_server.raft.event_history import Chronicle
from simpul_server.raft.members import Members, name_of
from simpul_server.raft.messages import Message, NodeId
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.listener import JOIN_PATH, PeerHandler
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.transport import PATHS, Events, Transport
from simpul_server.raft.runner import Runner, Timing
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.histogram import LatencyHistogram
from simpul_server.settings.config import Config
from simpul_server.tls.certificates import Certificates

log = logging.getLogger("simpul.raft")

HEARTBEAT_TICKS = 2
"""Ticks per heartbeat. Each tick wakes an idle process, which costs more than the tick itself. With two ticks, election
timeouts are still spread over a dozen values."""
HAND_OVER_S = 0.3
WRITER_GRACE_S = 2.0
JOIN_TIMEOUT_S = 10.0
JOIN_RETRY_S = 1.0
JOIN_RESPONSE_BYTES_MAX = 4 << 10
EXIT_CODE = 1


class Disk(runner.Disk, Protocol):
    """Where a member stores its persistent state: a Writer, or a replacement in a simulator."""

    flush_times: LatencyHistogram
    flushes: int

    def load(self, expected: Identity) -> Loaded: ...
    def start(self) -> None: ...
    def stop(self, grace_s: float) -> bool: ...


OpenDisk = Callable[[Path, Callable[[str], None]], Disk]
"""Opens the disk, given the file and a function to call when a write fails."""


class Member:
    """All Raft parts of one node. Created before the event loop runs; started and stopped with the application."""

    def __init__(
        self, config: Config, open_disk: OpenDisk = Writer.open, certificates: Certificates | None = None
    ) -> None:
        """Read the stored state. Raises StorageRefused, or RaftError if the stored state contradicts itself."""
        self.config = config
        self.machine = DecisionMachine()
        self.writer = open_disk(storage_path(config), self._disk_failed)
        disk = system_calls.token(16)
        name = name_of(config.self_url, disk) if config.join else config.self_url
        identity = Identity(config.cluster_name, name, config.node_id, config.founders, disk)
        try:
            loaded = self.writer.load(identity)
            core = Raft(raft_config_of(config, loaded.identity), system_calls.rng, loaded.stored)
            if loaded.stored.snapshot and (why := self.machine.snapshot_objection(loaded.stored.snapshot.data)):
                raise StorageRefused(f"{storage_path(config)} cannot be used: {why}")
        except BaseException:
            self.writer.stop(0)
            raise
        if loaded.stored.snapshot is not None:
            self.machine.restore(loaded.stored.snapshot.data)
        self.identity = loaded.identity
        self.id = loaded.identity.node
        """The name by which the other nodes know this one."""
        self.is_first_life = loaded.identity.disk == identity.disk
        """Whether the disk was empty, so that no earlier process of this node used it."""
        tick_s = config.heartbeat_ms / 1000 / HEARTBEAT_TICKS
        self.chronicle = Chronicle(self.id, round(tick_s * 1000), self.name_of)
        self.runner = Runner(
            core,
            self.machine,
            self.writer,
            Timing(tick_s, int(config.disk_hung_ms / 1000 / tick_s)),
            self.chronicle,
            # The transport is created below, because it needs the runner.
            send=self._send,
            fatal=self._end,
            snapshot_entries=lambda: self.machine.setting("snapshot_entries"),
        )
        self.admission = Admission(loaded.peers, self._registered_disk, self.writer.submit)
        self.network = Network(
            config.cluster_name, self.id, (), config.cluster_secrets, certificates, urls=config.known_urls
        )
        self.network.on_contact = self.runner.begin
        self.network.leader = lambda: self.runner.soft_state.leader
        self.transport = Transport(
            self.identity,
            Events(
                message=self.runner.step,
                unreachable=self.runner.unreachable,
                snapshot_ended=self.runner.snapshot_ended,
                admit=self.admission.admits,
                disk_of=self.admission.disk_of,
            ),
            self.network,
            deadline_s=config.election_ms / 2000,
            hold_s=config.heartbeat_ms / 1000,
        )
        self.transport.name_of = self.name_of
        self.decisions = Decisions(self.runner, self.network)
        self.end_process: Callable[[], None] = _end_process
        self._joining: asyncio.Task[None] | None = None
        self.machine.on_change(self._decided)
        self.runner.on_members = self._follow_members
        self._follow_members()
        self._registration_failures = FailureLog("registering this node")

    @property
    def members(self) -> Members:
        """The members of the cluster, according to this node's log."""
        return self.runner.members

    @property
    def url(self) -> str:
        """The URL at which the other members reach this node, according to its log."""
        return self.members.url_of(self.id)

    def by_url(self) -> dict[str, NodeId]:
        """The members by their URLs. If a new node waits to replace a voter at the same URL, the voter is there with
        the beginning of its disk's id after a `#`.
        """
        url_of, names = self.members.url_of, self.members.names
        latest = {url_of(node): node for node in names}  # learners come last
        return {
            url_of(node) if latest[url_of(node)] == node else name_of(url_of(node), self._registered_disk(node)): node
            for node in names
        }

    def departed(self) -> tuple[NodeId, ...]:
        """The nodes that have left the cluster, as long as leases that they granted may still run."""
        return tuple(node for node in self.machine.state.nodes if node not in self.members)

    # Start and stop

    def start(self) -> None:
        """Start participating in Raft. This does not wait for a leader, because operations on Redis need none.

        A node at another URL than before may be a copy, and then its vote could count twice. So it waits until another
        member has found it, or an operator has confirmed that it was moved.
        """
        self.writer.start()
        self.runner.start(waits=self.url != self.config.self_url)
        self._joining = background.finite(self._join(), "joining the cluster")

    async def hand_over(self) -> None:
        """Transfer leadership, if this node has it, and stop participating, so that the others need not wait for an
        election timeout."""
        if self.runner.leads() and len(self.members.voters) > 1:
            # This node may have to connect to its successor, and the successor to the voters.
            connecting_s = min(2 * self.network.last_connect_s, self.config.election_ms / 1000)
            handed = await self.runner.hand_over(HAND_OVER_S + connecting_s)
            log.info("leadership %s before stopping", "handed over" if handed else "could not be handed over")
        self.runner.stop()

    async def stop(self) -> None:
        """Close everything. Accepted writes are completed first."""
        await background.stop(self._joining)
        self.runner.stop()
        await self.decisions.stop()
        await self.transport.stop()
        if not await asyncio.to_thread(self.writer.stop, WRITER_GRACE_S):
            log.error("the disk under %s does not respond; stopping without it", self.config.data_dir)

    def forget(self) -> None:
        """Delete the stored state. Call this after `stop`, and only when this node has left the cluster: the next start
        joins as a new node.
        """
        for path in (storage_path(self.config), Path(f"{storage_path(self.config)}-journal")):
            path.unlink(missing_ok=True)

    def answers(self) -> dict[str, PeerHandler]:
        """Handlers for requests from other nodes, by path."""
        return {**dict.fromkeys(PATHS, self.transport.receive), decide.PATH: self.decisions.receive}

    def name_of(self, node: NodeId) -> str:
        """A node's display name: its NODE_ID once it is registered, its address before."""
        if node == self.id:
            return self.config.node_id
        known = self.machine.state.nodes.get(node)
        return known.name if known is not None else urlsplit(self.members.url_of(node)).netloc or node

    # Joining

    async def _join(self) -> None:
        """Registers this node and its disk. The first leader also founds the cluster. Ends once both are decided."""
        if self.config.join and not self.members.names:
            await self._ask_to_join()
        found = FoundCluster(system_calls.token(16))
        while True:
            while self.runner.soft_state.leader is None:
                await self.runner.changed()
            try:
                if not self.machine.state.cluster_id:
                    # Every node may propose this: the first proposal counts.
                    await self.decisions.propose(found, f"found:{self.identity.disk}", JOIN_TIMEOUT_S)
                await self._register()
            except SimpulError as error:
                self._registration_failures.failed(error)
                await background.first_of((self.runner.changed(),), JOIN_RETRY_S)
            else:
                self._registration_failures.succeeded()
                return

    async def _ask_to_join(self) -> None:
        """Asks to be added to the members until a leader contacts this node. The leader then sends it the log."""
        logged = ""
        connection = Connection(self.network, self.config.join, JOIN_RESPONSE_BYTES_MAX)
        while self.runner.soft_state.leader is None:
            try:
                response = await connection.post(JOIN_PATH, b"", JOIN_TIMEOUT_S)
                refusal = response.text if response.refusal else ""
            except Unreachable as error:
                refusal = str(error)
            if refusal and refusal != logged:
                log.warning("%s has not admitted this node yet: %s", self.config.join, refusal)
                logged = refusal
            await background.first_of((self.runner.changed(),), JOIN_RETRY_S)
        connection.close()

    async def _register(self) -> None:
        me, name, disk = self.id, self.config.node_id, self.identity.disk
        if self.machine.state.nodes.get(me) == Node(name, disk):
            return
        try:
            request_id = f"register:{disk}:{name}:{system_calls.token(16)}"
            await self.decisions.propose(RegisterNode(me, name, disk), request_id, JOIN_TIMEOUT_S)
            await self.decisions.confirm_read()
            self._warn_of_namesakes()
        except RaftDiskReplaced as error:
            # Another node reported this. This process ends only if its own log says the same.
            await self.decisions.confirm_read()
            if self._registered_disk(me) in ("", disk):
                raise
            self.runner.die(f"{error.detail} {error.advice}")

    def _warn_of_namesakes(self) -> None:
        """Warns of duplicate node names, which are ambiguous in logs and lists."""
        name = self.config.node_id
        for node, known in self.machine.state.nodes.items():
            url = self.members.url_of(node)
            if known.name == name and node in self.members and url != self.url:
                log.warning("the node at %s is also named %s: give each node a NODE_ID of its own", url, name)

    # Called by the parts of this member

    def _send(self, messages: list[Message]) -> None:
        self.transport.send(messages)

    def _disk_failed(self, why: str) -> None:
        self.runner.die(why)

    def _registered_disk(self, node: NodeId) -> str:
        known = self.machine.state.nodes.get(node)
        return known.disk if known is not None else ""

    def _follow_members(self) -> None:
        members = self.members
        if members.names:  # a joining node does not know the members yet
            self.network.follow(members)
            self.transport.follow(members.names)
            self.admission.follow(members.names)

    def _decided(self) -> None:
        for node in self.admission.forget(self.machine.state.lost_disks):
            self.runner.disk_replaced(node)

    def _end(self, why: str) -> None:
        log.critical("%s can no longer participate in the cluster and is exiting: %s", self.config.node_id, why)
        self.end_process()


def raft_config_of(config: Config, identity: Identity) -> RaftConfig:
    """The settings of the Raft core, with times in ticks. There are HEARTBEAT_TICKS ticks in a heartbeat."""
    tick_ms = config.heartbeat_ms / HEARTBEAT_TICKS
    election_ticks = round(config.election_ms / tick_ms)
    return RaftConfig(
        node=identity.node,
        members=identity.members,
        heartbeat_ticks=HEARTBEAT_TICKS,
        election_ticks=election_ticks,
        snapshot_retry_ticks=max(40, 4 * election_ticks),
    )


def storage_path(config: Config) -> Path:
    """The path of the stored state. It contains the node's name, because several nodes may run in one folder with
    default settings.
    """
    return Path(config.data_dir) / f"raft-{config.cluster_name}-{config.node_id}.sqlite3"


def _end_process() -> None:
    # This does not stop the node in the regular way. The node may have lost a write that it promised, or its disk may
    # hang. Then every regular step would act on a state that is no longer valid. Clients see a lost connection and ask
    # another node.
    logging.shutdown()
    os._exit(EXIT_CODE)

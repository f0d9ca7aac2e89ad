"""The parts of deadlock detection on one node. The detector is active on the leader only."""

from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.decisions.recovery.grant_times import GrantTimes
from simpul_server.keys import Keys
from simpul_server.lock.deadlock import wait_reports
from simpul_server.lock.deadlock.blocked_locks import BlockedLocks
from simpul_server.lock.deadlock.detector import DeadlockDetector
from simpul_server.lock.deadlock.overview import PATH, Overview, OverviewClient
from simpul_server.lock.deadlock.wait_graph_reader import WaitGraphReader
from simpul_server.lock.deadlock.wait_reporter import WaitReporter
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.listener import PeerHandler
from simpul_server.raft.peers.network import Network
from simpul_server.raft.runner import Runner
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries


class Deadlocks:
    def __init__(
        self,
        me: NodeId,
        runner: Runner,
        network: Network,
        scripts: Scripts,
        keys: Keys,
        *,
        primaries: Primaries,
        grant_times: GrantTimes,
    ) -> None:
        self.detector = DeadlockDetector(runner, scripts, keys)
        # Readers of their own, because the detector counts what it reads to find deadlocks.
        self.blocked_locks = BlockedLocks(self.detector, WaitGraphReader(scripts, keys), grant_times)
        self.overview = Overview(
            runner,
            self.detector,
            WaitGraphReader(scripts, keys),
            primaries=primaries,
            grant_times=grant_times,
            blocked_locks=self.blocked_locks,
        )
        self._leader = LeaderConnection(me, runner, network, self.answers())
        self.wait_reporter = WaitReporter(me, runner, self._leader)
        self.overview_client = OverviewClient(self._leader)

    def answers(self) -> dict[str, PeerHandler]:
        """Handlers for requests of other nodes, by path."""
        return {wait_reports.PATH: self.detector.receive, PATH: self.overview.answer}

    def start(self) -> None:
        self.detector.start()
        self.wait_reporter.start()

    async def stop(self) -> None:
        await self.wait_reporter.stop()
        await self.detector.stop()
        self._leader.close()

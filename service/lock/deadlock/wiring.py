"""The parts of deadlock detection on one node. The detector is active on the leader only."""

from service.decisions.node.grant_times import GrantTimes
from service.decisions.node.leader_connection import LeaderConnection
from service.keys import Keys
from service.lock.deadlock import wait_reports
from service.lock.deadlock.detector import DeadlockDetector
from service.lock.deadlock.overview import PATH, Overview, OverviewClient
from service.lock.deadlock.wait_graph_reader import WaitGraphReader
from service.lock.deadlock.wait_reporter import WaitReporter
from service.raft.listener import Answering
from service.raft.messages import NodeId
from service.raft.network import Network
from service.raft.runner import Runner
from service.store.primaries import Primaries
from service.store.scripts import Scripts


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
        # A reader of its own, because the detector counts what it reads to find deadlocks.
        self.overview = Overview(runner, self.detector, WaitGraphReader(scripts, keys), primaries, grant_times)
        self._leader = LeaderConnection(me, runner, network, self.answers())
        self.wait_reporter = WaitReporter(me, runner, self._leader)
        self.overview_client = OverviewClient(self._leader)

    def answers(self) -> dict[str, Answering]:
        """Handlers for requests of other nodes, by path."""
        return {wait_reports.PATH: self.detector.receive, PATH: self.overview.answer}

    def start(self) -> None:
        self.detector.start()
        self.wait_reporter.start()

    async def stop(self) -> None:
        await self.wait_reporter.stop()
        await self.detector.stop()
        self._leader.close()

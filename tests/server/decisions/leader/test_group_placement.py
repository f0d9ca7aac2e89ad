"""Tests when the leader of a replication group surveys the voters, and to which one it hands over."""

import asyncio
from itertools import combinations, product
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from simpul_server.decisions.leader.group import failover, watch
from simpul_server.decisions.leader.group.control import PASS_EVERY_S, RETRY_S
from simpul_server.decisions.leader.group.failover import Failover
from simpul_server.decisions.leader.group.peers import SURVEY_S
from simpul_server.decisions.leader.group.placement import SURVEY_PAUSE_S_MAX, Survey
from simpul_server.decisions.replicated.commands import AcceptedPrimary, Choice, InSync, Replica
from simpul_server.decisions.replicated.state import Generation, GroupState, State
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.dial import DialError
from simpul_server.store.topology.group_connection import TIMEOUT_S
from simpul_server.store.topology.group_view import ServerView
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
FAILOVER_S = 3.0
SERVERS = ("primary", "near", "far")
"""Each name is both an address and a run id."""
VOTERS = ("n1", "n2", "n3")


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def serving_state() -> State:
    state = State(cluster_id="ours")
    state.generations.append(Generation(1, "first start", 0, (AcceptedPrimary("primary", "stream"),)))
    state.group = GroupState(Choice("primary", "primary", "stream", (1, 0), True, False))
    replicas = tuple(Replica(name, name, is_complete=True) for name in SERVERS[1:])
    state.in_sync = (InSync("primary", "stream", replicas, minimum=1),)
    return state


class Leader:
    """The passes of n1, with fake connections and peers. It records what it would do, and changes no role."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.dropped: set[str] = set()
        self.refusing: set[str] = set()
        self.slow_to_connect: set[str] = set()
        """They respond on open connections, but miss the deadline of this node's surveys."""
        self.reached_by_others = list(SERVERS)
        self.are_replicas_linked = True
        self.surveys = 0
        self.action = ""
        monkeypatch.setattr(watch, "RoleConnection", self._connection)
        monkeypatch.setattr(failover.Failover, "assign_roles", AsyncMock())
        monkeypatch.setattr(failover.Failover, "_publish_owner", AsyncMock())
        member = Mock(id="n1", machine=SimpleNamespace(state=serving_state()))
        member.decisions.propose = self._propose
        group = Mock(addresses=SERVERS, url=Mock(seeds=SERVERS), link=Mock(connects=1))
        peers = Mock(voters=3, voter_of_other_group=lambda: None, survey=self._survey, hand_over=self._hand_over)
        self.failover = Failover(member, group, peers, Mock(reports={}), failover_s=FAILOVER_S, is_in_term=lambda: True)

    def _connection(self, _: object, address: str, *__: object) -> Mock:
        async def view() -> ServerView:
            if address in self.refusing:
                raise DialError("refused") from ConnectionRefusedError()
            if address in self.dropped:
                await asyncio.sleep(TIMEOUT_S)
                raise TimeoutError
            follows = "" if address == "primary" else "primary"
            is_linked = bool(follows) and self.are_replicas_linked
            facts = {"cluster_id": "ours", "has_keys": True, "active_replicas": 2, "is_linked": is_linked}
            return ServerView(address, address, follows, "stream", **facts)

        return Mock(is_lost=asyncio.Event(), take_control=AsyncMock(), view=view)

    async def _survey(self) -> dict[str, list[str]]:
        self.surveys += 1
        await asyncio.sleep(SURVEY_S if self.dropped else 0)
        missed = self.dropped | self.refusing | self.slow_to_connect
        own = [server for server in SERVERS if server not in missed]
        return {"n1": own, "n2": self.reached_by_others, "n3": self.reached_by_others}

    async def _hand_over(self, *_: object) -> None:
        self.action = "hand-over"

    async def _propose(self, *_: object, **__: object) -> None:
        self.action = "failover"

    async def run(self, most_s: float) -> float:
        """Runs passes until one acts. Returns the seconds that this took."""
        began_s = steady_s()
        while not self.action and steady_s() < began_s + most_s:
            await asyncio.sleep(RETRY_S if self.failover.watch.contact("primary").view is None else PASS_EVERY_S)
            await self.failover.run_pass()
        return steady_s() - began_s


@pytest.fixture
async def leader(monkeypatch: pytest.MonkeyPatch):
    leader = Leader(monkeypatch)
    yield leader
    leader.failover.watch.close()


@pytest.mark.parametrize("contact_s", [0, 5], ids=["new leader", "earlier contact"])
@pytest.mark.parametrize("fault", ["dropped", "refusing"])
@pytest.mark.parametrize("lost", ["primary far", "primary", "near far", "far", "primary near far"])
async def test_leader_that_alone_misses_servers_hands_over_within_the_failover_time(leader, lost, fault, contact_s):
    await leader.run(contact_s)
    setattr(leader, fault, set(lost.split()))
    leader.are_replicas_linked = lost != "primary far"  # there, the leader's host is cut off with the near replica

    took_s = await leader.run(60)

    assert leader.action == "hand-over"
    assert took_s <= FAILOVER_S


async def test_silent_primary_is_replaced_on_time_although_its_successor_is_slow_to_connect(leader):
    await leader.run(5)
    leader.dropped, leader.slow_to_connect, leader.reached_by_others = {"primary"}, {"near"}, ["near", "far"]

    took_s = await leader.run(60)

    assert leader.action == "failover"
    assert FAILOVER_S <= took_s <= FAILOVER_S + PASS_EVERY_S + RETRY_S


async def test_crashed_primary_is_replaced_without_a_survey(leader):
    await leader.run(5)
    leader.refusing, leader.are_replicas_linked = {"primary"}, False

    await leader.run(60)

    assert (leader.action, leader.surveys) == ("failover", 0)


async def test_replica_that_no_node_reaches_moves_nothing_and_is_surveyed_ever_less_often(leader):
    await leader.run(60)
    assert leader.surveys == 0
    leader.dropped, leader.reached_by_others = {"far"}, ["primary", "near"]

    await leader.run(600)

    assert leader.action == ""
    assert 600 / SURVEY_PAUSE_S_MAX < leader.surveys < 600 / SURVEY_PAUSE_S_MAX + 8


def test_leadership_comes_to_rest_in_every_network_and_with_the_primary_if_most_reach_it():
    state = serving_state()
    subsets = [set(servers) for size in range(len(SERVERS) + 1) for servers in combinations(SERVERS, size)]
    for network in product(subsets, repeat=len(VOTERS)):
        reached, leaders = dict(zip(VOTERS, network, strict=True)), ["n1"]
        while successor := Survey(leaders[-1], reached, len(VOTERS)).better_leader(state):
            assert successor not in leaders, reached
            leaders.append(successor)
        if sum("primary" in servers for servers in network) >= 2:
            assert "primary" in reached[leaders[-1]], reached

"""What the other nodes contribute to a failover: which servers their REDIS_URL names, and which ones they reach."""

import asyncio
from collections import Counter
from contextlib import suppress

import msgspec

from simpul_server.decisions.leader.hand_over import hand_over
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.member import Member
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.store.topology.group import Group
from simpul_server.store.topology.group_view import ServerView

SURVEY_PATH = "/raft/redis-group"
SURVEY_S = 0.5
"""How long a node tries to reach each server."""
_SURVEY_DEADLINE_S = SURVEY_S + 0.2


class Peers:
    def __init__(self, member: Member, group: Group, node_statuses: NodeStatuses) -> None:
        self._member = member
        self._group = group
        self._node_statuses = node_statuses

    @property
    def voters(self) -> int:
        return len(self._member.members.voters)

    def have_most_reported(self) -> bool:
        return 2 * len(self._live_voters()) > self.voters

    def do_most_use(self, run_id: str) -> bool:
        """Whether most voters are connected to this process, according to their reports."""
        latest = self._node_statuses.latest
        return 2 * sum(run_id in latest[node].report.run_ids for node in self._live_voters()) > self.voters

    def _live_voters(self) -> list[NodeId]:
        live = self._node_statuses.live(self._member.machine.state)
        return [node for node in live if node in self._member.members.voters]

    # Their REDIS_URL

    def without_this_group(self) -> list[str]:
        """The names of the nodes that name other servers, or have not reported. A silent node may still have
        another REDIS_URL. A founder that has never run does not count."""
        member, latest, own = self._member, self._node_statuses.latest, sorted(self._group.url.seeds)
        known = (node for node in member.members.names if node in latest or node in member.machine.state.nodes)
        others = (node for node in known if node not in latest or sorted(latest[node].report.group) != own)
        return sorted(map(member.name_of, others))

    def voter_of_other_group(self) -> NodeId | None:
        """One of the voters, if most of them name the same group and this node names other servers."""
        groups = {node: frozenset(self._node_statuses.latest[node].report.group) for node in self._live_voters()}
        counts = Counter(groups.values())
        for node, group in groups.items():
            if group and group != frozenset(self._group.url.seeds) and 2 * counts[group] > self.voters:
                return node
        return None

    def is_disputed(self, address: str) -> bool:
        """Whether the group of a live voter lacks this server, and no majority names it."""
        groups = [self._node_statuses.latest[node].report.group for node in self._live_voters()]
        is_omitted = any(group and address not in group for group in groups)
        return is_omitted and 2 * sum(address in group for group in groups) <= self.voters

    # The servers that they reach

    async def survey(self) -> dict[NodeId, list[str]]:
        """The run ids of the servers that each voter reaches. A voter that does not respond is left out.

        The leader asks the servers in the same way as the other nodes do. Its own views omit a server that refuses a
        command. If it counted those views instead, every leader would find that another node reaches more.
        """
        member = self._member
        reached: dict[NodeId, list[str]] = {}

        async def ask_servers() -> None:
            reached[member.id] = await self._reached_run_ids()

        async def ask(node: NodeId) -> None:
            with suppress(TimeoutError):
                async with asyncio.timeout(_SURVEY_DEADLINE_S):
                    response = await request_once(member.network, node, SURVEY_PATH, b"", _SURVEY_DEADLINE_S)
                    if response is not None and not response.refusal:
                        reached[node] = msgspec.msgpack.decode(response.body, type=list[str])

        await asyncio.gather(ask_servers(), *(ask(node) for node in member.members.voters if node != member.id))
        return reached

    async def handle_survey(self, _: NodeId, __: bytes) -> bytes:
        """Responds to the leader's `survey`."""
        return msgspec.msgpack.encode(await self._reached_run_ids())

    async def _reached_run_ids(self) -> list[str]:
        """The run ids of the servers that respond to this node, and are not loading.

        No leader could use a server that is loading. It also responds so slowly that chance decides which nodes reach
        it in time, so the leadership would keep moving.
        """
        results = (await self._group.survey(SURVEY_S)).values()
        return [view.run_id for view in results if isinstance(view, ServerView) and not view.is_loading]

    async def hand_over(self, node: NodeId, because: str) -> None:
        await hand_over(self._member.runner, self._member.machine.state, node, because)
